// Formats entries, including those with binary keys.
import {shorten} from './elements.js';

/** Returns whether this is one of the agents' internal entries. */
export function isOwn(entry) {
  return entry.writers !== undefined && (entry.name ?? '').startsWith('murmur/');
}

export function label(entry) {
  return entry.writers ? entry.name ?? 'base64:' + entry.nameBase64 : entry.key ?? 'base64:' + entry.keyBase64;
}

export function content(entry) {
  return entry.kind === 'tombstone' ? 'deleted'
    : entry.value ?? (entry.valueBase64 === undefined ? entry.referenceBytes + ' bytes' : 'base64:' + entry.valueBase64);
}

/** Returns the entry's API path under "entries", "proofs" or "convergence". */
export function path(kind, entry, parameters = {}) {
  const text = entry.writers ? entry.name : entry.key;
  const part = text === undefined
    ? [...atob(entry.writers ? entry.nameBase64 : entry.keyBase64)].map(byte => '%' + byte.charCodeAt(0).toString(16).padStart(2, '0')).join('')
    : encodeURIComponent(text);
  const query = new URLSearchParams({...parameters, ...(entry.writers ? {writers: entry.writers.join(',')} : {})}).toString();
  return kind + '/' + part + (query ? '?' + query : '');
}

/** Returns the CLI arguments for this entry, or null if its key cannot be typed. */
export function words(verb, entry, ...more) {
  const text = entry.writers ? entry.name : entry.key;
  return text === undefined || /[\x00-\x1f]/.test(text) ? null
    : [verb, text, ...(entry.writers ? ['--writers', entry.writers.join(',')] : []), ...more];
}

export function brief(entry) {
  return shorten(content(entry), 60);
}
