// The tree, one unit at a time: from the top, through its groups, to their agents.
import {href} from './address.js';
import {Command} from './command.js';
import {number, percent, plural, shortId} from './format.js';
import {byStatus, MemberRing, MemberTable} from './members.js';
import {AgentLink, Badge, Card, Disabled, Facts, Figures, Heading, joined, Loaded, mono} from './parts.js';
import * as swarm from './swarm.js';
import {html, useJson} from './view.js';

const DOTS_A_ROW = 26;
const DOTS_MAX = 5 * DOTS_A_ROW;

function title(id, level) {
  return (level === 0 ? 'Group ' : 'Unit ') + shortId(id);
}

/** Returns the breadcrumbs above a unit, and optionally the unit itself. */
export function trailTo({above, unit}, including = false) {
  return [...above, ...(including ? [unit.id] : [])].map((id, depth) =>
    depth === 0 ? ['Tree', href('tree')] : [title(id, unit.level + above.length - depth), href('tree', id)]);
}

/** The term of a group that has been the top includes the swarm's generation. */
function term(value) {
  const generation = Math.floor(value / 1e9);
  return (generation > 0 ? `generation ${number(generation)}, ` : '') + 'term ' + number(value % 1e9);
}

/** A dot for each agent. In a large unit a dot stands for several, but a dead one always shows. */
function Dots({live, dead}) {
  const all = Math.min(DOTS_MAX, live + dead);
  const red = Math.ceil(dead * all / Math.max(1, live + dead));
  const dots = (from, to) => Array.from({length: to - from}, (_, i) =>
    `M${(from + i) % DOTS_A_ROW + .5} ${Math.floor((from + i) / DOTS_A_ROW) + .5}h0`).join('');
  return html`<svg class="dots" viewBox=${`0 0 ${DOTS_A_ROW} ${Math.max(1, Math.ceil(all / DOTS_A_ROW))}`} aria-hidden="true">
    <path class="dead" d=${dots(0, red)}/><path d=${dots(red, all)}/>
  </svg>`;
}

function Child({unit: {id, level, zone, leader, leaderName, groups, live, dead}, own}) {
  return html`<li><a href=${href('tree', id)} class=${dead > 0 || !leader ? 'ill' : ''}>
    <h3>${title(id, level)} ${own && html`<${Badge} text="this agent"/>`}</h3>
    <p>${plural(live, 'agent')}${level > 0 && ' in ' + plural(groups, 'group')}${dead > 0 && html`, <b class="bad">${number(dead)} dead</b>`}</p>
    <${Dots} live=${live} dead=${dead}/>
    <p class="faint"><span>${leader ? 'Led by ' + (leaderName ?? shortId(leader)) : 'No leader'}</span> <span>${zone}</span></p>
  </a></li>`;
}

/** What the responding agent knows of a group that it is in or below. */
function OwnGroup({group: {group, role, nodes, leader, summary}}) {
  return html`<${Card} title="As this agent sees it">
    <${Facts} facts=${{
      Id: mono(group),
      Role: role?.replace('_', '-') ?? 'in a group below it',
      Leader: leader ? html`<${AgentLink} ...${leader}/>` : html`<${Badge} text="no leader"/> An election is due.`,
      Deputies: joined(nodes.filter(node => node.id !== leader?.id).map(node => html`<${AgentLink} ...${node}/>`)),
      'In sync': summary && percent(summary.share) + ' of the agents have the leader’s entries',
    }}/>
    <${Command} words=${['tree']}/><${Command} words=${['leader', '--watch']}/>
  <//>`;
}

function Unit({subtree: {unit, children, members}, own}) {
  const mine = own?.groups.find(group => group.group === unit.id);
  const sorted = [...members].sort(swarm.byZoneAndName);
  const illFirst = [...children].sort((one, other) => other.dead - one.dead || one.zone.localeCompare(other.zone));
  return html`
    <${Figures} figures=${[
      {label: 'Live agents', value: number(unit.live), note: unit.dead > 0 ? number(unit.dead) + ' dead' : 'none dead', tone: unit.dead > 0 ? 'bad' : ''},
      unit.level > 0 && {label: 'Groups', value: number(unit.groups), note: 'of about ' + plural(Math.round(unit.live / Math.max(1, unit.groups)), 'agent')},
      {label: 'Leader', value: unit.leader ? unit.leaderName ?? shortId(unit.leader) : 'none', note: term(unit.term), to: unit.leader && href('agents', unit.leader)},
      unit.zone && {label: 'Zone', value: unit.zone, note: 'of most agents'},
    ]}/>
    ${unit.level > 0 ? html`<h2>${plural(children.length, unit.level > 1 ? 'unit' : 'group')} below</h2><ul class="units" id="children">${illFirst.map(child => html`
      <${Child} key=${child.id} unit=${child} own=${own?.groups.some(group => group.group === child.id)}/>`)}</ul>`
    : html`<${Card} id="members" title="Members">
      <${MemberRing} members=${sorted} leader=${unit.leader}/>
      <${MemberTable} members=${byStatus(sorted)} leader=${unit.leader}/>
      ${members.length < unit.live + unit.dead && html`<p class="faint">${number(unit.live + unit.dead - members.length)} more are not shown.</p>`}
    <//>`}
    ${mine && html`<${OwnGroup} group=${mine}/>`}`;
}

export function Tree({subject}) {
  const subtree = useJson('tree/' + encodeURIComponent(subject || 'top'));
  const own = useJson('tree').data;
  if (!swarm.inTree) {
    return html`<${Disabled} title="Tree">This swarm is flat: all <a href=${href('agents')}>its agents</a> are in one group. With <code>swarm.topology: hierarchical</code> they form groups with leaders.<//>`;
  }
  const found = subtree.data;
  const isTop = found ? found.above.length === 0 : !subject;
  return html`
    <${Heading} title=${isTop ? 'Tree' : found ? title(found.unit.id, found.unit.level) : shortId(subject)}
        trail=${found ? trailTo(found) : isTop ? [] : [['Tree', href('tree')]]}>
      ${found && html`<${Badge} text=${(isTop ? 'top, ' : '') + 'level ' + found.unit.level}/>`}
    <//>
    ${own?.cutOff && html`<p class="notice">This agent knows no leader of the top group: it is cut off from part of the swarm.</p>`}
    <${Loaded} from=${subtree}>${data => html`<${Unit} subtree=${data} own=${own}/>`}<//>`;
}
