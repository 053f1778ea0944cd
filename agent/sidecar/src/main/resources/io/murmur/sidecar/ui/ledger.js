// The ledger: its shards, its locks with their holders and sessions, and its keys as folders.
import {href} from './address.js';
import {withQuery} from './agent.js';
import {Command, option} from './command.js';
import {Action, Editor, useDevelopment} from './editor.js';
import {Folder, headingOf, useFolder} from './folders.js';
import {number, shorten, size, span, textOf} from './format.js';
import {Badge, Card, Disabled, Facts, Heading, joined, Loaded, mono, nameLink, Pager, Search, Table, Tabs} from './parts.js';
import {html, isDisabled, useJson, useWatch} from './view.js';

const PAGE = 50;
const ROOT = ['Ledger keys', 'ledger-keys'];
const TABS = {label: 'Ledger', tabs: [['Shards and locks', 'ledger'], ['Keys', 'ledger-keys']]};
const STORE = {path: 'ledger', view: 'ledger-key', put: ['ledger', 'put'], field: 'keys', behind: folder => folder + '\u{10ffff}'};

function NoLedger() {
  return html`<${Disabled} title="Ledger">This agent does not serve the ledger, which has strongly consistent keys and locks. Open the page of an agent that sets <code>ledger.bind</code>.<//>`;
}

function Shards({status}) {
  const ofReplica = format => shard => shard.part !== 'none' && format(shard);
  return html`<${Card} id="shards" title="Shards">
    <${Loaded} from=${status}>${({shards, troubles}) => html`
      ${troubles.map(text => html`<p class="notice">${text}</p>`)}
      <${Table} rows=${shards} empty="The ledger is not founded yet." columns=${{
        Shard: ({shard}) => 'Shard ' + shard,
        Leader: ({leader}) => leader ? nameLink(leader) : html`<${Badge} text="no leader"/>`,
        Replicas: ({members}) => joined(members.map(nameLink)),
        'This agent': ({part}) => part === 'none' ? 'no replica' : part,
        Term: ofReplica(({term}) => number(term)),
        Applied: ofReplica(({appliedIndex, commitIndex}) => number(appliedIndex) + ' of ' + number(commitIndex)),
        Keys: ofReplica(({keys}) => number(keys)),
        Size: ofReplica(({bytes}) => size(bytes)),
      }}/>`}<//>
    <${Command} words=${['ledger', 'status']}/>
  <//>`;
}

function Locks({locks, query}) {
  return html`<${Card} id="locks" title="Locks">
    <${Search} label="Find by the start of the name" query=${query}/>
    <${Loaded} from=${locks}>${page => html`
      <${Table} rows=${page.locks.flatMap(lock => lock.holders.map(holder => ({...lock, holder})))} rowKey=${({lock, holder}) => lock + holder.session}
          empty=${query.q ? 'No held lock starts with this text.' : 'No lock is held.'} columns=${{
        Lock: ({lock, holders, permits}) => html`${lock} ${permits > 1 && html`<${Badge} text=${holders.length + ' of ' + permits + ' permits'}/>`}`,
        Holder: ({holder}) => nameLink(holder.owner),
        Session: ({holder}) => mono(holder.session),
        Token: ({holder}) => mono(String(holder.token)),
        Value: ({holder}) => shorten(holder.value, 60),
        Waiting: ({waiting}) => waiting > 0 && number(waiting),
      }}/>
      <${Pager} query=${query} next=${page.next}/>`}<//>
    <${Command} words=${['ledger', 'locks']} options=${option('--prefix', query.q)}/>
  <//>`;
}

function Sessions({sessions, locks}) {
  const development = useDevelopment();
  const held = session => locks.filter(lock => lock.holders.some(holder => holder.session === session)).map(({lock}) => lock);
  return html`<${Card} id="sessions" title="Sessions">
    <${Loaded} from=${sessions}>${({sessions: all}) => html`
      <${Table} rows=${all.slice(0, PAGE)} rowKey=${({session}) => session} empty="No session is open." columns=${{
        Session: ({session}) => mono(session),
        Agent: ({owner}) => nameLink(owner),
        TTL: ({ttlMillis}) => span(ttlMillis),
        'Listed locks': ({session}) => held(session).join(', '),
        '': ({session}) => development && html`<span class="actions"><${Action} label="End" question="End this session, and release its locks?"
          path=${'sessions/' + session} done=${sessions.reload}/></span>`,
      }}/>
      ${all.length > PAGE && html`<p class="faint">The command lists ${number(all.length - PAGE)} more.</p>`}`}<//>
    <${Command} words=${['ledger', 'sessions']}/>
  <//>`;
}

export function Ledger({query}) {
  const status = useJson('ledger-status');
  const locks = useJson(withQuery('locks', {prefix: query.q, limit: PAGE, after: query.after}));
  const sessions = useJson('sessions');
  useWatch(withQuery('locks-watch', {prefix: query.q}), () => {
    locks.reload();
    sessions.reload();
  });
  return isDisabled(status.error) ? html`<${NoLedger}/>` : html`
    <${Heading} title="Ledger"/><${Tabs} ...${TABS} view="ledger"/>
    <${Shards} status=${status}/>
    <${Locks} locks=${locks} query=${query}/>
    <${Sessions} sessions=${sessions} locks=${locks.data?.locks ?? []}/>`;
}

export function LedgerKeys({subject: folder, query}) {
  const listing = useFolder(STORE, folder, query);
  const development = useDevelopment();
  useWatch(withQuery('ledger-watch', {prefix: folder}), name => name === 'progress' || listing.reload());
  return isDisabled(listing.error) ? html`<${NoLedger}/>` : html`
    <${Heading} ...${folder ? headingOf(ROOT, folder) : {title: 'Ledger'}}>
      ${development && html`<a class="button" href=${href('new-ledger-key', folder)}>New key</a>`}
    <//><${Tabs} ...${TABS} view="ledger-keys"/>
    <${Card} id="keys">
      <${Folder} view="ledger-keys" folder=${folder} query=${query} listing=${listing}
        link=${({key}) => html`<a class="key" href=${href('ledger-key', key)}>${key.slice(folder.length) || key}</a>`}
        columns=${{Value: item => shorten(textOf(item, 'value'), 60), Version: ({version}) => mono(String(version))}}/>
      <${Command} words=${['ledger', 'list']} options=${option('--prefix', folder + (query.q ?? ''))}/>
    <//>`;
}

export function NewLedgerKey({subject: folder}) {
  return useDevelopment()
    ? html`<${Heading} title="New key" trail=${headingOf(ROOT, folder + '.').trail}/><${Card}><${Editor} store=${STORE} name=${folder}/><//>`
    : html`<${Disabled} title="New key">The page writes to the ledger only under <code>murmur dev</code>.<//>`;
}

export function LedgerKey({subject: key}) {
  const development = useDevelopment();
  const found = useJson('ledger/' + encodeURIComponent(key));
  useWatch(withQuery('ledger-watch', {prefix: key}), (name, change) => (name === 'ready' || change.key === key) && found.reload());
  return isDisabled(found.error) ? html`<${NoLedger}/>` : html`
    <${Heading} ...${headingOf(ROOT, key)}/>
    <${Card} id="entry" title="Value">
      <${Loaded} from=${found}>${item => html`
        <pre tabindex="0">${textOf(item, 'value')}</pre><${Facts} facts=${{Version: mono(String(item.version))}}/>
        <${Command} words=${['ledger', 'get']} operands=${[key]}/>`}<//>
      <${Command} words=${['ledger', 'proof']} operands=${[key]}/>
    <//>
    ${development && (found.data?.value !== undefined || found.error?.status === 404)
      && html`<${Card} title="Edit"><${Editor} store=${STORE} name=${key} entry=${found.data} fixed/><//>`}`;
}
