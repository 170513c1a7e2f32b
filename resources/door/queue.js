// What was done on this telephone and is not answered yet. Each gesture has a number of its own and stays, also when the
// page is closed, until the computer has answered that number: sent twice, it is still recorded once.
"use strict";

const randomNumber = () =>
  Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, "0")).join("");

// A browser may refuse to keep anything: the page then remembers for as long as it is open.
function stored(use) {
  try {
    return use(localStorage);
  } catch {
    return null;
  }
}

class Queue {
  // One entry of the store for each gesture: two pages on one telephone never write over each other.
  constructor(event) {
    this.prefix = `door ${event} `;
    this.gestures = [];
    this.phone = stored((store) => store.getItem("phone")) || randomNumber();
    stored((store) => {
      store.setItem("phone", this.phone);
      const keys = Object.keys(store).filter((key) => key.startsWith(this.prefix));
      this.gestures = keys.map((key) => JSON.parse(store.getItem(key))).sort((one, other) => one.at - other.at);
    });
    // What waits for an answer that another page received would wait for ever, and all behind it.
    const ids = this.gestures.map((each) => each.id);
    for (const each of this.gestures) if (each.after && !ids.includes(each.after)) this.remove(each);
  }

  add(what) {
    const last = this.gestures[this.gestures.length - 1];
    const gesture = { ...what, id: randomNumber(), at: Math.max(Date.now(), last ? last.at + 1 : 0) };
    this.gestures.push(gesture);
    this.keep(gesture);
    return gesture;
  }

  keep(gesture) {
    stored((store) => store.setItem(this.prefix + gesture.id, JSON.stringify(gesture)));
  }

  remove(gesture) {
    this.gestures = this.gestures.filter((each) => each !== gesture);
    stored((store) => store.removeItem(this.prefix + gesture.id));
  }

  // The first ones, in order. What takes back a gesture waits for the answer to that one, and all behind it too.
  toSend(most) {
    const waiting = this.gestures.findIndex((each) => each.after);
    return this.gestures.slice(0, waiting < 0 ? most : Math.min(waiting, most)).map((each) => ({
      id: each.id, act: each.act, person: each.person, version: each.version, text: each.text,
      organisation: each.organisation, age: Math.min(Math.max(0, Math.round((Date.now() - each.at) / 1000)), 1e9),
    }));
  }

  // A gesture is taken back only where it checked somebody in: else that would undo what a colleague did.
  // Gives the takings back that come to nothing.
  answered(gesture, told) {
    const takings = this.gestures.filter((each) => each.after === gesture.id);
    for (const taking of takings) {
      if (told.person) this.keep(Object.assign(taking, { after: undefined, person: told.person, version: told.version }));
      else this.remove(taking);
    }
    this.remove(gesture);
    return told.person ? [] : takings;
  }
}
