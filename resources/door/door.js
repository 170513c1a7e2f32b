// The list of an event on a telephone. What it shows is the list that the computer sent last, with the queue over it.
"use strict";

const given = JSON.parse(document.body.dataset.given);
const words = given.words;
const PAUSE_MS = 2000, PATIENCE_MS = 8000, DOUBLE_TOUCH_MS = 500;
const part = (id) => document.getElementById(id);
const queue = new Queue(given.event);
const lines = new Map();
let people = [], revision = 0, closesAt = Infinity;
let trouble = ""; // why the last exchange failed
let filter = "all", choices = null;
let followed = null; // the gesture that the foot of the page speaks of
let touchedAt = 0, isSending = false, pause = 0;

function element(tag, className = "", ...children) {
  const made = document.createElement(tag);
  made.className = className;
  made.append(...children);
  return made;
}

function write(node, text) {
  if (node.textContent !== text) node.textContent = text; // a screen reader says again what is written again
}

const filled = (sentence, value) => sentence.replace("#", () => value);
// As the computer compares names: no case, accents, hyphens, points or apostrophes.
const SAME_AS = { œ: "oe", æ: "ae", ß: "ss", ø: "o", ł: "l", đ: "d", ð: "d", þ: "th", ı: "i" };
const bare = (text) =>
  text.normalize("NFKD").toLowerCase().replace(/[\u0300-\u036f'’.,-]/g, "").replace(/[œæßøłđðþı]/g, (sign) => SAME_AS[sign]);
const isCode = (text) => /[|µ*£`].+[|µ*£`]/.test(text);

// What is shown

function asSeenHere() {
  const seen = new Map(people.map((person) => [person.id, { ...person }]));
  for (const gesture of queue.gestures) {
    if (gesture.act === "guest") {
      const key = bare(gesture.text + "\n" + gesture.organisation);
      seen.set(gesture.id, { id: gesture.id, name: gesture.text, from: gesture.organisation, key, here: true, unsent: gesture });
    } else if (gesture.act === "out" && seen.has(gesture.after)) {
      seen.delete(gesture.after);
    } else if (seen.has(gesture.person)) {
      const here = gesture.act === "in";
      Object.assign(seen.get(gesture.person), { here, expected: !here, unsent: gesture });
    }
  }
  return [...seen.values()];
}

function lineOf(person) {
  if (!lines.has(person.id)) {
    const who = element("span", "who", element("b"), " ", element("span"), " ", element("em"));
    const button = element("button", "", who, " ", element("span", "state"));
    const line = element("li", "", button);
    button.addEventListener("click", () => touch(line.person));
    lines.set(person.id, line);
  }
  const line = lines.get(person.id), button = line.firstChild, [name, from, remark] = button.firstChild.children;
  const isLate = Boolean(person.unsent && trouble);
  line.person = person;
  const look = `${person.here ? "here" : ""} ${isLate && person.here ? "unsent" : ""}`;
  if (button.className !== look) button.className = look;
  write(name, person.name);
  write(from, person.from);
  write(remark, person.remark || "");
  write(button.lastChild, !person.here ? words.checkIn : isLate ? words.toSend : person.hour || words.here);
  return line;
}

function show() {
  const seen = asSeenHere(), list = part("people"), typed = part("search").value;
  const sought = isCode(typed) ? [] : bare(typed).split(/\s+/).filter(Boolean);
  // A name is looked for among everybody: who is here already must not be taken for a stranger.
  const isShown = (person) =>
    choices ? choices.includes(person.id)
    : sought.length ? sought.every((word) => person.key.includes(word))
    : filter === "all" || person[filter];
  const known = new Set(seen.map((person) => person.id));
  for (const [id, line] of lines) if (!known.has(id)) lines.delete(id), line.remove();
  let next = list.firstChild;
  // « bert » lists Bertin before Robert.
  const starts = (person) => sought.every((word) => person.name.split(/[\s'’-]+/).some((part) => bare(part).startsWith(word)));
  for (const person of sought.length ? [...seen].sort((one, other) => starts(other) - starts(one)) : seen) {
    const line = lineOf(person);
    if (line.hidden === Boolean(isShown(person))) line.hidden = !line.hidden;
    if (line === next) next = next.nextSibling;
    else list.insertBefore(line, next);
  }
  part("nobody").hidden = !revision || seen.some(isShown);
  write(part("nobody"), sought.length ? words.nobody : words.empty);
  const count = (name) => seen.filter((person) => name === "all" || person[name]).length;
  for (const button of part("filters").children) {
    write(button.lastElementChild, String(count(button.value)));
    button.setAttribute("aria-pressed", String(button.value === filter));
  }
  part("bar").firstChild.style.width = `${(100 * count("here")) / (count("here") + count("expected") || 1)}%`;
  showTrouble();
}

function showTrouble() {
  const waiting = queue.gestures, names = [...new Set(waiting.map((each) => each.name))];
  const counted = waiting.length ? filled(words.waiting[waiting.length > 1 ? 1 : 0], waiting.length) : "";
  // Once the door is closed they are typed on the computer: their names are all that is left of the list.
  write(part("network"), trouble && [trouble, counted, trouble === words.closed ? names.join(", ") : ""].join(" ").trim());
  part("network").hidden = !trouble;
}

function say({ tone = "", verdict = "", text, detail = "" }, next = "", onNext = null) {
  part("result").className = tone;
  write(part("verdict"), verdict);
  write(part("said"), text);
  write(part("detail"), detail);
  write(part("next"), next);
  part("next").hidden = !next;
  part("next").onclick = () => isAnotherTouch() && onNext();
  part("result").hidden = false;
}

function sayMissed(gesture, told) {
  const button = element("button", "", words.understood);
  const line = element("li", "", element("p", "", element("strong", "", `${words.missed} · ${gesture.name}`), told.text), button);
  button.addEventListener("click", () => line.remove());
  part("missed").append(line);
}

// What is done

// The list and the foot change under the finger: the second half of a double touch would mean somebody else.
function isAnotherTouch() {
  const before = touchedAt;
  if (Math.abs(Date.now() - before) >= DOUBLE_TOUCH_MS) touchedAt = Date.now();
  return touchedAt !== before;
}

function act(what) {
  followed = queue.add(what);
  choices = null;
  part("search").value = "";
  sayWaiting();
  show();
  exchange();
}

function sayWaiting() {
  const gesture = followed, detail = trouble ? words.kept : "";
  if (!queue.gestures.includes(gesture)) return;
  if (gesture.act === "out") say({ text: filled(words.takenBack, gesture.name), detail });
  else if (gesture.act === "scan" || gesture.act === "bearer") say({ text: gesture.name, detail: trouble && words.toVerify });
  else say({ text: filled(words.checkedIn, gesture.name), detail }, words.undo, () => takeBack(gesture.name, gesture));
}

// `seen` is a gesture of this telephone, or what is known of a check-in: whose it is, at which version.
function takeBack(name, seen) {
  const { person, version } = seen.told || seen;
  if (queue.gestures.includes(seen)) act({ act: "out", name, person, after: seen.id });
  else if (person) act({ act: "out", name, person, version });
  else say(seen.told); // it had checked in nobody
}

function touch(person) {
  if (!isAnotherTouch()) return;
  part("search").blur(); // the keyboard would hide what is said
  if (!person.here) return act({ act: "in", person: person.id, name: person.name });
  followed = null;
  const detail = [words.isHere, person.hour].filter(Boolean).join(" · ");
  const seen = person.unsent || { person: person.id, version: person.version };
  say({ tone: "warn", text: person.name, detail }, words.takeBack, () => takeBack(person.name, seen));
}

function scan(code) {
  const hour = new Date().toLocaleTimeString(document.documentElement.lang, { timeStyle: "short" });
  act({ act: "scan", text: code.slice(0, given.longest), name: `${words.scanned} (${hour})` });
}

function hear(gesture, told) {
  gesture.told = told;
  const dropped = queue.answered(gesture, told);
  if (gesture !== followed && !dropped.includes(followed)) {
    if (told.is_missed && !dropped.length) sayMissed(gesture, { text: [told.text, told.detail].filter(Boolean).join(" · ") });
    return;
  }
  if (told.choices.length) choices = told.choices;
  if (told.may_add) say(told, words.add, () => act({ act: "bearer", text: gesture.text, name: gesture.name }));
  else if (told.person) say(told, words.undo, () => takeBack(gesture.name, gesture));
  else say(told);
  if (told.tone !== "ok" && navigator.vibrate) navigator.vibrate([80, 60, 80]);
}

// Sends the queue, and asks whether the list has changed; one exchange at a time, so that gestures keep their order.
async function exchange() {
  if (isSending) return;
  isSending = true;
  clearTimeout(pause);
  const giveUp = new AbortController(), patience = setTimeout(() => giveUp.abort(), PATIENCE_MS);
  try {
    const body = JSON.stringify({ phone: queue.phone, revision, gestures: queue.toSend(given.most) });
    const headers = { "Content-Type": "application/json" };
    const answer = await fetch(location.pathname, { method: "POST", headers, body, signal: giveUp.signal });
    if (answer.ok) take(await answer.json());
    else trouble = { 404: words.closed, 429: words.crowded }[answer.status] || words.away;
  } catch {
    trouble = Date.now() < closesAt ? words.away : words.closed;
  }
  clearTimeout(patience);
  if (trouble === words.closed) [people, revision] = [[], 0];
  if (trouble) sayWaiting();
  show();
  isSending = false;
  pause = setTimeout(exchange, queue.gestures.length && !trouble ? 0 : PAUSE_MS);
}

function take(said) {
  trouble = said.fault || "";
  closesAt = Date.now() + said.left * 1000;
  write(part("device"), said.device);
  if (said.people) {
    ({ people, revision } = said);
    write(part("title"), (document.title = said.title));
    write(part("when"), said.when);
  }
  for (const gesture of queue.gestures) if (said.answers?.[gesture.id]) hear(gesture, said.answers[gesture.id]);
}

// The parts of the page

function showGuest(isShown) {
  part("guest").hidden = !isShown;
  part("invite").hidden = isShown;
  part(isShown ? "guest-name" : "invite").focus();
}

part("search").addEventListener("input", (event) => {
  choices = null;
  if (event.inputType === "insertFromPaste" && isCode(event.target.value)) return scan(event.target.value);
  part("result").hidden = true; // it speaks of the last person
  followed = null;
  show();
  scrollTo(0, Math.min(scrollY, part("tools").parentNode.offsetTop));
});
// Entrée puts the keyboard away: it checks in nobody whose name was not touched.
part("find").addEventListener("submit", (event) => {
  event.preventDefault();
  if (isCode(part("search").value)) scan(part("search").value);
  else part("people").querySelector("li:not([hidden]) button")?.focus();
});
part("filters").addEventListener("click", (event) => {
  filter = event.target.closest("button")?.value || filter;
  choices = null;
  part("search").value = "";
  show();
});
part("scan").addEventListener("click", () => part("picture").click());
part("picture").addEventListener("change", async ({ target }) => {
  if (!target.files.length) return;
  followed = null;
  say({ text: words.reading });
  const code = await codeOnPicture(target.files[0]).catch(() => null);
  target.value = "";
  if (code) scan(code);
  else say({ tone: "warn", text: words.unread, detail: words.unreadHow });
});
part("invite").addEventListener("click", () => {
  part("guest-name").value = part("search").value.trim();
  showGuest(true);
});
part("guest").addEventListener("reset", () => showGuest(false));
part("guest").addEventListener("submit", (event) => {
  event.preventDefault();
  const name = part("guest-name").value.trim(), organisation = part("guest-from").value.trim();
  if (!name) return;
  part("guest").reset();
  act({ act: "guest", text: name, name, organisation });
  scrollTo(0, 0);
});
part("dismiss").addEventListener("click", () => {
  part("result").hidden = true;
  followed = choices = null;
  show();
});
addEventListener("online", exchange);
addEventListener("visibilitychange", exchange);
addEventListener("beforeunload", (event) => queue.gestures.length && event.preventDefault());
exchange();
