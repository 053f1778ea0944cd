// Formats and addresses entries, including those with binary keys and those that only some agents may write.
import {href} from './address.js';
import {withQuery} from './agent.js';
import {percent, shorten, size, textOf} from './format.js';
import * as swarm from './swarm.js';
import {html} from './view.js';

/** A part's key continues with a byte for its kind, one for the length of its name, and the name. */
const PART = '\0\x03murmur/';
const PART_VIEWS = ['counters', 'sets', 'maps', 'maxima', 'minima'];

/** Returns the field that names an entry. */
function field(entry) {
  return entry.writers ? 'name' : 'key';
}

/** Returns whether this is one of the agents' internal entries, which include those of aggregates. */
export function isOwn(entry) {
  return entry.writers ? (entry.name ?? '').startsWith('murmur/') : Boolean(entry.key?.startsWith('\0\x04'));
}

/** If the entry is a part of a value that merges, returns the view and the name of that value. */
export function partOf({key, keyBase64 = ''}) {
  const bytes = key === undefined ? Uint8Array.from(atob(keyBase64), byte => byte.charCodeAt(0)) : new TextEncoder().encode(key);
  const text = (start, length) => new TextDecoder().decode(bytes.subarray(start, start + length));
  const view = text(0, PART.length) === PART ? PART_VIEWS[bytes[PART.length] - 1] : undefined;
  return view && {view, name: text(PART.length + 2, bytes[PART.length + 1])};
}

export function label(entry) {
  return textOf(entry, field(entry));
}

/** Returns the start of the value, or a remark that cannot be mistaken for a value. */
export function brief(entry, length = 60) {
  return entry.kind === 'tombstone' ? remark('deleted')
    : entry.kind === 'reference' ? remark('large value, ' + size(entry.referenceBytes)) : shorten(textOf(entry, 'value'), length);
}

export function remark(text) {
  return html`<i class="faint">${text}</i>`;
}

/** Gossip samples only the peers, and confirms them late. This agent and the writer have the entry for certain. */
export function spreadOf(entry, {share, coverage}) {
  const certain = entry.kind === 'reference' ? 0 : entry.owner !== swarm.self.id && swarm.members.get(entry.owner)?.status === 'alive' ? 2 : 1;
  const least = Math.min(1, Math.max(share, certain / (coverage?.agents ?? swarm.members.size)));
  return {share: least, text: least < 0.01 ? 'less than ' + percent(0.01) : 'about ' + percent(least)};
}

/** Returns the entry's API path under "entries", "proofs" or "convergence". */
export function path(kind, entry, parameters = {}) {
  const text = entry[field(entry)];
  const part = text === undefined
    ? [...atob(entry[field(entry) + 'Base64'])].map(byte => '%' + byte.charCodeAt(0).toString(16).padStart(2, '0')).join('')
    : encodeURIComponent(text);
  return withQuery(kind + '/' + part, {...parameters, writers: entry.writers?.join(',')});
}

/** Returns the address of an entry's view. */
export function addressOf(entry) {
  const text = entry[field(entry)];
  return href('key', text ?? entry[field(entry) + 'Base64'], {writers: entry.writers?.join(','), base64: text === undefined || ''});
}

/** Returns the fields that identify the entry at an address. */
export function entryAt(subject, {writers, base64}) {
  return {[(writers ? 'name' : 'key') + (base64 ? 'Base64' : '')]: subject, writers: writers ? writers.split(',') : undefined};
}

/** Returns the properties of a Command for this entry. */
export function commandFor(verb, entry, ...options) {
  return {words: [verb], operands: [entry[field(entry)]], options: [...(entry.writers ? ['--writers', entry.writers.join(',')] : []), ...options]};
}
