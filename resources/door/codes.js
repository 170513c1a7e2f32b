// Reads, on a photograph, a QR code as the program prints them (ISO/IEC 18004: level M, bytes, versions 2 to 6).
// A browser keeps its own reader, like its live camera, for pages that come by https.
"use strict";

// By modules a side: how many bytes of data a code has, in how many blocks, and how many correct each of them.
const SIZES = { 25: [28, 1, 16], 29: [44, 1, 26], 33: [64, 2, 18], 37: [86, 2, 24], 41: [108, 4, 16] };
const MASKS = [
  (y, x) => (y + x) % 2, (y) => y % 2, (y, x) => x % 3, (y, x) => (y + x) % 3,
  (y, x) => ((y >> 1) + Math.floor(x / 3)) % 2, (y, x) => ((y * x) % 2) + ((y * x) % 3),
  (y, x) => (((y * x) % 2) + ((y * x) % 3)) % 2, (y, x) => (((y + x) % 2) + ((y * x) % 3)) % 2,
];
const apart = (one, other) => Math.hypot(one.x - other.x, one.y - other.y);

// The text of the code that is nearest to the middle of a picture file, or null.
async function codeOnPicture(file) {
  const picture = new Image();
  picture.src = URL.createObjectURL(file);
  try {
    await picture.decode();
    for (const side of [1400, 700, 2400]) {
      const canvas = document.createElement("canvas"), scale = Math.min(2, side / Math.max(picture.width, picture.height));
      canvas.width = picture.width * scale;
      canvas.height = picture.height * scale;
      const context = canvas.getContext("2d", { willReadFrequently: true });
      context.imageSmoothingQuality = "high";
      context.drawImage(picture, 0, 0, canvas.width, canvas.height);
      const text = codeOn(blackAndWhite(context.getImageData(0, 0, canvas.width, canvas.height)));
      if (text) return text;
    }
    return null;
  } finally {
    URL.revokeObjectURL(picture.src);
  }
}

// Dark is what is darker than its surroundings: a shadow may lie over half a badge.
function blackAndWhite({ data, width, height }) {
  const row = width + 1, sums = new Uint32Array(row * (height + 1)), dark = new Uint8Array(width * height);
  const reach = Math.max(width, height) >> 5, light = (at) => (data[4 * at] + 2 * data[4 * at + 1] + data[4 * at + 2]) >> 2;
  for (let y = 0; y < height; y++) {
    for (let x = 0, sum = 0; x < width; x++) sums[(y + 1) * row + x + 1] = sums[y * row + x + 1] + (sum += light(y * width + x));
  }
  for (let y = 0; y < height; y++) {
    const top = Math.max(0, y - reach), bottom = Math.min(height, y + reach + 1);
    for (let x = 0; x < width; x++) {
      const left = Math.max(0, x - reach), right = Math.min(width, x + reach + 1);
      const sum = sums[bottom * row + right] - sums[bottom * row + left] - sums[top * row + right] + sums[top * row + left];
      dark[y * width + x] = light(y * width + x) * (bottom - top) * (right - left) < sum * 0.88;
    }
  }
  const at = (x, y) => (x < 0 || y < 0 || x >= width || y >= height ? 0 : dark[Math.floor(y) * width + Math.floor(x)]);
  return { width, height, at };
}

function codeOn(image) {
  for (const corners of threeCorners(image)) {
    for (const size of Object.keys(SIZES).map(Number)) {
      for (const place of placings(image, corners, size)) {
        const modules = dataModules(size).map(([y, x]) => [y, x, image.at(...place(x + 0.5, y + 0.5))]);
        for (const mask of MASKS) {
          const text = textOf(modules.map(([y, x, dark]) => dark ^ (mask(y, x) === 0)), ...SIZES[size]);
          if (text) return text;
        }
      }
    }
  }
  return null;
}

// Finding it: whatever line goes through the square of a corner is dark, light, dark, light, dark as 1:1:3:1:1.

function isCorner(runs) {
  const unit = runs.reduce((sum, run) => sum + run) / 7;
  return unit >= 1.5 && runs.every((run, at) => (at === 2 ? Math.abs(run - 3 * unit) < 1.2 * unit : Math.abs(run - unit) < 0.7 * unit));
}

// Through a dark point in one direction: how far the middle of a corner is from it, and how wide that is; or null.
function across(image, x, y, dx, dy, most) {
  const [before, behind] = [-1, 1].map((way) => {
    let step = way > 0 ? 0 : 1;
    return [1, 0, 1].map((dark) => {
      const from = step;
      while (step < most && image.at(x + way * step * dx, y + way * step * dy) === dark) step++;
      return step - from;
    });
  });
  const runs = [before[2], before[1], before[0] + behind[0], behind[1], behind[2]];
  return isCorner(runs) ? { shift: (behind[0] - before[0]) / 2, wide: runs.reduce((sum, run) => sum + run) } : null;
}

function cornersOn(image) {
  const found = [];
  for (let y = 0; y < image.height; y++) {
    const edges = [];
    for (let x = 0; x <= image.width; x++) if (image.at(x, y) !== edges.length % 2) edges.push(x);
    for (let at = 0; at + 5 < edges.length; at += 2) {
      if (!isCorner([1, 2, 3, 4, 5].map((rank) => edges[at + rank] - edges[at + rank - 1]))) continue;
      const x = (edges[at + 2] + edges[at + 3]) >> 1, most = edges[at + 5] - edges[at];
      const down = across(image, x, y, 0, 1, most), along = down && across(image, x, y + down.shift, 1, 0, most);
      if (!along || !across(image, x + along.shift, y + down.shift, 1, 1, most)) continue;
      const corner = { x: x + along.shift, y: y + down.shift, unit: (down.wide + along.wide) / 14, count: 1 };
      const same = found.find((each) => apart(each, corner) < 2 * corner.unit);
      if (!same) found.push(corner);
      else same.count++, ["x", "y", "unit"].forEach((name) => (same[name] += (corner[name] - same[name]) / same.count));
    }
  }
  return found.filter((each) => each.count > 1).sort((one, other) => other.count - one.count).slice(0, 36);
}

// The corners that may be those of one code (top left, top right, bottom left), from the middle of the picture.
function threeCorners(image) {
  const corners = cornersOn(image), middle = { x: image.width / 2, y: image.height / 2 }, found = [];
  for (const first of corners) for (const right of corners) for (const low of corners) {
    const wide = apart(first, right), high = apart(first, low), units = [first.unit, right.unit, low.unit];
    const sine = ((right.x - first.x) * (low.y - first.y) - (right.y - first.y) * (low.x - first.x)) / (wide * high);
    const isSquare = sine > 0.88 && Math.max(wide, high) < 1.5 * Math.min(wide, high);
    if (isSquare && Math.max(...units) < 1.6 * Math.min(...units) && wide > 10 * first.unit && wide < 42 * first.unit) {
      found.push({ first, right, low, away: apart({ x: (right.x + low.x) / 2, y: (right.y + low.y) / 2 }, middle) });
    }
  }
  return found.sort((one, other) => one.away - other.away).slice(0, 8);
}

// Ways from a place in the code, in modules, to one in the picture: in perspective by the small fourth square, then flat.
function placings(image, { first, right, low }, size) {
  const span = size - 7, mark = size - 6.5, far = (mark - 3.5) / span;
  const seen = (g, h) => (x, y) => {
    const u = (x - 3.5) / span, v = (y - 3.5) / span, a = u * (1 + g), b = v * (1 + h), depth = 1 + g * u + h * v;
    return ["x", "y"].map((axis) => first[axis] + (a * (right[axis] - first[axis]) + b * (low[axis] - first[axis])) / depth);
  };
  const flat = seen(0, 0);
  let best = [], most = 0;
  for (let down = -4; down <= 4; down += 0.25) for (let along = -4; along <= 4; along += 0.25) {
    let score = -Math.hypot(along, down) / 3;
    for (let y = -2; y <= 2; y++) for (let x = -2; x <= 2; x++) {
      score += image.at(...flat(mark + along + x, mark + down + y)) === Number(Math.max(Math.abs(x), Math.abs(y)) !== 1);
    }
    best.push({ x: along, y: down, score });
    most = Math.max(most, score);
  }
  const top = best.find((each) => each.score === most);
  best = best.filter((each) => each.score > most - 0.7 && apart(each, top) < 1.2);
  // Where it is seen, in sides of the triangle of the corners; g and h are what brings it there.
  const [s, t] = ["x", "y"].map((axis) => far + best.reduce((sum, each) => sum + each[axis], 0) / best.length / span);
  const depth = (1 - 2 * far) / (1 - s - t);
  return [seen((s * depth) / far - 1, (t * depth) / far - 1), flat];
}

// Reading it: the modules that hold its message, in their order, as row and column.
function dataModules(size) {
  const found = [], mark = size - 7;
  for (let right = size - 1, isUp = true; right > 0; right -= right === 8 ? 3 : 2, isUp = !isUp) {
    for (let step = 0; step < size; step++) for (const x of [right, right - 1]) {
      const y = isUp ? size - 1 - step : step;
      const isFixed = y === 6 || (y < 9 && (x < 9 || x > size - 9)) || (x < 9 && y > size - 9);
      if (!isFixed && Math.max(Math.abs(x - mark), Math.abs(y - mark)) > 2) found.push([y, x]);
    }
  }
  return found;
}

function textOf(bits, room, blocks, correction) {
  const byteAt = (rank) => bits.slice(8 * rank, 8 * rank + 8).reduce((byte, bit) => 2 * byte + bit, 0);
  const data = [];
  for (let block = 0; block < blocks; block++) {
    const bytes = mended(Array.from({ length: room / blocks + correction }, (_, at) => byteAt(at * blocks + block)), correction);
    if (!bytes) return null;
    data.push(...bytes.slice(0, -correction));
  }
  const [length, ...text] = data.slice(1).map((byte, at) => ((data[at] << 4) | (byte >> 4)) & 255);
  return data[0] >> 4 === 4 ? new TextDecoder().decode(Uint8Array.from(text.slice(0, length))) : null;
}

// Reed and Solomon's correction, in the field of 256 elements. Polynomials have their lowest term first.
const POWERS = [1], LOGS = [];
for (let at = 0; at < 255; at++) {
  LOGS[POWERS[at]] = at;
  POWERS.push((POWERS[at] << 1) ^ (POWERS[at] > 127 ? 0x11d : 0));
}
const times = (one, other) => (one && other ? POWERS[(LOGS[one] + LOGS[other]) % 255] : 0);
const inverse = (one) => POWERS[255 - LOGS[one]];
const valueAt = (terms, x) => terms.reduceRight((sum, term) => times(sum, x) ^ term, 0);

// A block without its wrong bytes (Berlekamp and Massey find them, Forney their values), or null where they are too many.
function mended(bytes, correction) {
  const word = [...bytes].reverse(), signs = POWERS.slice(0, correction).map((power) => valueAt(word, power));
  const product = (terms, rank) => terms.reduce((sum, term, at) => sum ^ times(term, signs[rank - at]), 0);
  let finder = [1], before = [1], count = 0;
  for (let rank = 0; rank < correction; rank++) {
    const gap = product(finder, rank), old = finder;
    before = [0, ...before];
    if (!gap) continue;
    finder = Array.from({ length: Math.max(old.length, before.length) }, (_, at) => old[at] ^ times(gap, before[at]));
    if (2 * count <= rank) [before, count] = [old.map((term) => times(term, inverse(gap))), rank + 1 - count];
  }
  const wrong = [...word.keys()].filter((at) => !valueAt(finder, POWERS[255 - at]));
  if (wrong.length !== count || 2 * count > correction) return null;
  const values = signs.map((_, rank) => product(finder, rank)), slope = finder.slice(1).map((term, at) => (at % 2 ? 0 : term));
  for (const at of wrong) {
    const x = POWERS[255 - at];
    word[at] ^= times(times(POWERS[at], valueAt(values, x)), inverse(valueAt(slope, x)));
  }
  return word.reverse();
}
