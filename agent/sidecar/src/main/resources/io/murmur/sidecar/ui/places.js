// Lays out the dots of the member ring.

/** Returns the radii of the rings that fit all dots at this spacing, or null if they do not fit. */
function rings(count, radius, hole, spacing) {
  const radii = [];
  let left = count;
  for (let r = radius; left > 0; r -= spacing) {
    if (r < hole) {
      return null;
    }
    radii.push(r);
    left -= Math.floor(2 * Math.PI * r / spacing);
  }
  return radii;
}

/**
 * Places dots on as few rings as possible, sorted by angle so that neighbours in the list are neighbours in the picture.
 *
 * @return the positions, and the spacing between dots
 */
export function places(count, radius, hole, most) {
  let spacing = most;
  let radii = rings(count, radius, hole, spacing);
  while (radii === null) {
    spacing *= 0.97;
    radii = rings(count, radius, hole, spacing);
  }
  const length = radii.reduce((sum, r) => sum + r, 0);
  const all = [];
  let before = 0;
  let placed = 0;
  for (const r of radii) {
    before += r;
    const upTo = Math.round(count * before / length);
    const dots = upTo - placed;
    for (let i = 0; i < dots; i++) {
      const angle = 2 * Math.PI * i / dots;
      all.push({angle, x: r * Math.sin(angle), y: -r * Math.cos(angle)});
    }
    placed = upTo;
  }
  return {all: all.sort((one, other) => one.angle - other.angle), spacing};
}
