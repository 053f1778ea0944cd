// The entries of the swarm as folders, and one entry with its proof.
import {href} from './address.js';
import {fetchJson, request} from './agent.js';
import {Command, option} from './command.js';
import {Editor, useMayWrite} from './editor.js';
import {addressOf, brief, commandFor, entryAt, isOwn, label, path, remark, spreadOf} from './entries.js';
import {Folder, headingOf, useFolder} from './folders.js';
import {plural, size, textOf, time} from './format.js';
import {AgentLink, Badge, Card, Disabled, Facts, Heading, joined, Loaded, mono} from './parts.js';
import {html, useListener, useLoad} from './view.js';

const ROOT = ['Keys', 'keys'];
const SHOWN_BYTES_MAX = 1 << 20;
const STORE = {
  path: 'entries',
  view: 'key',
  put: ['put'],
  field: 'entries',
  // The cursor is a key in hexadecimal, and no UTF-8 text has the byte ff.
  behind: folder => [...new TextEncoder().encode(folder), 0xff].map(byte => byte.toString(16).padStart(2, '0')).join(''),
};

export function Keys({subject: folder, query}) {
  const listing = useFolder(STORE, folder, query);
  const mayWrite = useMayWrite();
  useListener('entry', ({entry}) => !isOwn(entry) && label(entry).startsWith(folder) && listing.reload());
  const link = entry => html`<a class="key" href=${addressOf(entry)}>${entry.key?.slice(folder.length) || label(entry)}</a> ${
    entry.writers && html`<${Badge} text="has writers"/>`}`;
  return html`
    <${Heading} ...${headingOf(ROOT, folder)}>${mayWrite ? html`<a class="button" href=${href('new-key', folder)}>New key</a>`
      : html`<span class="faint">Read-only without a token that may write</span>`}<//>
    <${Card} id="keys">
      <${Folder} view="keys" folder=${folder} query=${query} listing=${listing} link=${link} columns=${{
        Value: brief,
        'Written by': ({owner}) => html`<${AgentLink} id=${owner}/>`,
        Written: ({writtenMillis}) => time(writtenMillis),
      }}/>
      <${Command} words=${['list']} options=${option('--prefix', folder + (query.q ?? ''))}/>
    <//>`;
}

export function NewEntry({subject: folder}) {
  return useMayWrite()
    ? html`<${Heading} title="New key" trail=${headingOf(ROOT, folder + '.').trail}/><${Card}><${Editor} store=${STORE} name=${folder}/><//>`
    : html`<${Disabled} title="New key">The page writes only under <code>murmur dev</code>, or with a token that has the role <code>write</code>.<//>`;
}

/** An entry has only the hash of a large value. Returns the value as text, or else a remark that says why not. */
async function loadLarge(wanted, {version, referenceBytes}, signal) {
  const unshown = reason => ({remark: `This value of ${size(referenceBytes)} ${reason}`});
  if (referenceBytes > SHOWN_BYTES_MAX) {
    return unshown('is too large to show.');
  }
  const headers = {Accept: 'application/octet-stream', 'If-Match': '"' + version + '"'};
  return request(path('entries', wanted), {headers, signal}).then(response => response.arrayBuffer()).then(
    bytes => ({value: new TextDecoder('utf-8', {fatal: true, ignoreBOM: true}).decode(bytes)}),
    error => unshown('cannot be read. ' + error.message)).catch(() => unshown('is not text.'));
}

function Value({wanted, entry}) {
  // In a tree this asks many agents, so it is repeated only while the entry spreads.
  const spread = useLoad(entry.version, signal => fetchJson(path('convergence', wanted), {signal}), ({share, onDemand}) => share < 1 && !onDemand).data;
  return html`
    ${entry.remark ? html`<p>${remark(entry.remark)}</p>` : html`<pre tabindex="0">${textOf(entry, 'value')}</pre>`}
    <${Facts} facts=${{
      Written: html`${time(entry.writtenMillis)} by <${AgentLink} id=${entry.owner}/>`,
      Writers: joined((entry.writers ?? []).map(id => html`<${AgentLink} id=${id}/>`)),
      Version: mono(String(entry.version)),
      Expires: entry.lifetime === 'owner' ? 'with the agent that wrote it' : entry.endsMillis ? time(entry.endsMillis) : 'never',
      'Stored by': spread && spreadOf(entry, spread).text + ' of the members' + (spread.coverage?.scope === 'group' ? ' of this group' : '')
        + (spread.coverage?.partial ? ' that responded' : '') + (spread.onDemand ? '; others fetch it when they read it' : ''),
    }}/>
    <${Command} ...${commandFor('get', wanted)}/><${Command} ...${commandFor('convergence', wanted)}/>`;
}

export function Entry({subject, query}) {
  const wanted = entryAt(subject, query);
  const proved = useLoad(addressOf(wanted), async signal => {
    const proof = await fetchJson(path('proofs', wanted, {under: 'swarm'}), {signal});
    const known = proved.data?.content;
    if (proof.verdict === 'present' && !proof.ended) { // the proof does not say when it ends
      const {endsMillis, lifetime} = await fetchJson(path('entries', wanted), {signal});
      Object.assign(proof.content, {endsMillis, lifetime});
    }
    if (proof.content?.kind === 'reference' && !proof.ended) {
      const unchanged = known?.value !== undefined && known.reference === proof.content.reference;
      Object.assign(proof.content, unchanged ? {value: known.value} : await loadLarge(wanted, proof.content, signal));
    }
    return proof;
  });
  const mayWrite = useMayWrite();
  useListener('entry', ({entry}) => label(entry) === label(wanted) && proved.reload());
  return html`
    <${Heading} ...${wanted.key === undefined ? {title: label(wanted), trail: [['Keys', href('keys')]]} : headingOf(ROOT, subject)}/>
    <${Loaded} from=${proved}>${proof => {
      const entry = proof.content?.kind === 'tombstone' || proof.ended ? undefined : proof.content;
      return html`<div class="columns">
        <${Card} id="entry" title="Value">
          ${entry ? html`<${Value} wanted=${wanted} entry=${entry}/>` : html`<p class="empty">This key has no value.</p>`}
        <//>
        <${Card} id="proof" title="Proof">
          <${Facts} facts=${{Verdict: proof.verdict + ' under the swarm root' + (proof.ended ? ', but it has ended' : ''), Size: plural(proof.proofBytes, 'byte'), 'Swarm root': mono(proof.root)}}/>
          <p class="faint">This is the agent's claim, which the command below verifies. All agents that are in sync have this root. To avoid trusting one agent, get the root from another with <code>murmur health</code>, and pass it as <code>--root</code>.</p>
          <${Command} ...${commandFor('proof', wanted, '--verify', '--under', 'swarm')}/>
        <//>
      </div>
      ${mayWrite && wanted.key !== undefined && (!entry || entry.value !== undefined)
        && html`<${Card} title="Edit"><${Editor} store=${STORE} name=${wanted.key} entry=${entry} fixed/><//>`}`;
    }}<//>`;
}
