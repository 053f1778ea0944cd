// One agent: its place in the swarm, its tags and its services.
import {href} from './address.js';
import {withQuery} from './agent.js';
import {Command} from './command.js';
import {number, shortId} from './format.js';
import {Badge, Card, Facts, Heading, Loaded, mono, Pager, tagList} from './parts.js';
import {ServiceTable} from './services.js';
import * as swarm from './swarm.js';
import {trailTo} from './tree.js';
import {html, useJson, useListener} from './view.js';

/** Only the responding agent knows its own health. */
function OwnHealth() {
  const health = useJson('health');
  return html`<${Card} title="Health"><${Loaded} from=${health}>${({status, lifecycle, entries, swarmRoot}) => html`
    <${Facts} facts=${{Status: status, Lifecycle: lifecycle, Version: swarm.version.version, Entries: number(entries), 'Swarm root': mono(swarmRoot)}}/>`}<//>
    <${Command} words=${['health']}/>
  <//>`;
}

function Details({member, query}) {
  const {id, name, status, self, group} = member;
  const unit = useJson(group ? 'tree/' + group : null).data;
  const services = useJson(withQuery('services', {agent: id, group: swarm.members.get(id)?.status === 'alive' || '', after: query.after}));
  return html`
    <${Heading} title=${name} trail=${unit ? trailTo(unit, true) : [['Agents', href('agents')]]}>
      <${Badge} text=${status}/>${member.ephemeral && html`<${Badge} text="ephemeral"/>`}${unit?.unit.leader === id && html`<${Badge} text="leader"/>`}${self && html`<${Badge} text="this agent"/>`}
    <//>
    <div class="columns">
      <${Card} id="member" title="Agent">
        <${Facts} facts=${{
          Id: mono(id),
          Address: mono(member.address),
          Relay: member.relay && mono(member.relay),
          Zone: member.zone,
          Group: group && html`<a href=${href('tree', group)}>${mono(shortId(group))}</a>`,
          Incarnation: number(member.incarnation),
          Tags: tagList(member.tags, true),
        }}/>
        <${Command} words=${['members', '--id', id]}/>
        ${status === 'dead' && !member.ephemeral && html`<p>Restart it with the same data directory. If it will not return, remove it:</p><${Command} words=${['forget', id]}/>`}
      <//>
      <${Card} id="services" title="Services"><${Loaded} from=${services}>${page => html`
        <${ServiceTable} services=${page.services} empty=${status === 'dead' ? 'The services of a dead agent are not listed.' : 'This agent has no services.'}/>
        <${Pager} query=${query} next=${page.next}/>`}<//>
      <//>
    </div>
    ${self && html`<${OwnHealth}/>`}`;
}

export function Member({subject: id, query}) {
  // A member that is dead or has left here may be alive in another group.
  const found = useJson(withQuery('members', {id, ...(swarm.members.get(id)?.status === 'alive' ? {group: true} : {limit: 1})}));
  useListener('members', () => swarm.members.get(id)?.status !== found.data?.members[0]?.status && swarm.members.has(id) && found.reload());
  const member = found.data?.members[0];
  return html`
    ${!member && html`<${Heading} title=${'Agent ' + shortId(id)} trail=${[['Agents', href('agents')]]}/>`}
    <${Loaded} from=${found}>${() => member ? html`<${Details} member=${member} query=${query}/>`
      : html`<${Card}><p class="empty">No group that responded lists this agent. It may have left the swarm.</p><//>`}<//>`;
}
