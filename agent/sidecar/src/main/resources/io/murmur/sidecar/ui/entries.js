// Formats and addresses entries, including those with binary keys and those that only some agents may write.
import {href} from './address.js';
import {withQuery} from './agent.js';
import {shorten, textOf} from './format.js';

/** Returns the field that names an entry. */
function field(entry) {
  return entry.writers ? 'name' : 'key';
}

/** Returns whether this is one of the agents' internal entries. */
export function isOwn(entry) {
  return entry.writers !== undefined && (entry.name ?? '').startsWith('murmur/');
}

export function label(entry) {
  return textOf(entry, field(entry));
}

export function content(entry) {
  return entry.kind === 'tombstone' ? 'deleted'
    : entry.referenceBytes === undefined || entry.value !== undefined ? textOf(entry, 'value') : entry.referenceBytes + ' bytes';
}

export function brief(entry) {
  return shorten(content(entry), 60);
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
