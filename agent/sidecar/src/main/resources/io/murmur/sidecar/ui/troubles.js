// The overall status of the swarm, and each problem with its remedy. Changes are announced on the topic "status".
import {href} from './address.js';
import {ApiError, fetchJson} from './agent.js';
import {number, plural, shorten} from './format.js';
import {REMEDIES, STAGES} from './remedies.js';
import * as swarm from './swarm.js';

const UPDATE_MILLIS = 200;
const SERVICES_MILLIS = 1_000;
const NAMED_MAX = 5;
const FORGET_MAX = 3;
const OUTAGES_MAX = 3;
const SEARCHED_MAX = 100;
export const PARTIAL_BECAUSE = {
  missing: 'Some groups did not respond.',
  changing: 'Members are restarting, or groups are being formed or split.',
  cut_off: 'The top of the tree did not respond in time.',
  throttled: 'The swarm is answering too many requests.',
  too_large: 'The filter is too long to send to other groups.',
};

/** The headline is its good part followed by its bad part. */
export let status = {good: '', bad: '', problems: []};
/** The services of the swarm, in the form of useLoad. Changes are announced on the topic "services". */
export let services = {data: undefined, error: null};
/** The shards of the ledger, if this agent serves it. Changes are announced on the same topic. */
export let shards;
let outages = [];
let announced = '';

function trouble(title, reason, remedy, ...commands) {
  return {title, reason, remedy, commands: commands.map(words => ({words}))};
}

/** Counts the swarm, and lists some of its dead members. In a tree, the roster has only this agent's group. */
export function census() {
  const all = [...swarm.members.values()];
  if (swarm.overview !== null) {
    const {coverage, dead, deadMembers, lostGroups} = swarm.overview;
    return {live: coverage.agents, dead, listed: deadMembers, groups: coverage.groups, lost: lostGroups.length, partial: coverage.partial};
  }
  const listed = all.filter(member => member.status === 'dead' && !member.ephemeral);
  const live = all.filter(member => member.status === 'alive' || member.status === 'suspect').length;
  return {live, dead: listed.length, listed, groups: 1, lost: 0, partial: swarm.inTree};
}

/** Describes the lost groups, and why the count is partial. */
function gaps() {
  if (swarm.overview === null) {
    return [];
  }
  const {lostGroups, coverage} = swarm.overview;
  const lost = lostGroups.slice(0, FORGET_MAX).map(({group, sinceMillis, address}) => trouble('The group ' + group + ' is lost',
    'It has been unreachable since ' + new Date(sinceMillis).toLocaleTimeString() + '.' + (address ? ' Its last leader was at ' + address + '.' : ''),
    'Restart or reconnect its agents. Remove a group that will not return:', ['forget', '--group', group]));
  return coverage.partial && (lost.length === 0 || coverage.reason !== 'missing')
    ? [...lost, trouble('The count covers only part of the swarm', PARTIAL_BECAUSE[coverage.reason] ?? '', 'If this persists, diagnose it with:', ['doctor'])]
    : lost;
}

/** Describes the dead members and the likely cause. */
function dead({dead: total, listed: all, live}) {
  if (all.length === 0) {
    return [];
  }
  const zones = new Set(all.map(member => member.zone));
  const zone = zones.size === 1 && all.length === total && all[0].zone ? all[0].zone : '';
  const rest = total > NAMED_MAX ? ', and ' + number(total - NAMED_MAX) + ' more' : '';
  const [title, reason] = total === 1
    ? [shorten(all[0].name, 40) + ' is dead', 'It was at ' + all[0].address + (zone ? ', in ' + zone : '') + '.']
    : [number(total) + ' members are dead' + (zone ? ', all of them in ' + zone : ''),
      all.slice(0, NAMED_MAX).map(member => shorten(member.name, 40) + ' at ' + member.address).join(', ') + rest];
  return total > live
    ? [trouble(title, reason, 'More than half of the members appear dead. This agent may be the one that is cut off:', ['doctor'])]
    : [trouble(title, reason, 'Restart ' + (total === 1 ? 'it' : 'them')
      + ' with the same data directory. Remove a member that will not return:',
    ...all.slice(0, FORGET_MAX).map(member => ['forget', handle(member)]))];
}

/** Returns the member's name if the CLI can use it and it is known to be unique, otherwise its id. */
function handle(member) {
  const alike = [...swarm.members.values()].filter(other => other.name === member.name).length;
  return alike === 1 && !swarm.inTree && /^[\w.-]+$/.test(member.name) && !member.name.startsWith('-') ? member.name : member.id;
}

function problems() {
  const {failure, health, refusal, respondedMillis} = swarm;
  if (failure !== null) {
    return [trouble('Check that the agent is running', failure instanceof ApiError ? failure.message : '',
      (respondedMillis ? 'The data below is from ' + new Date(respondedMillis).toLocaleTimeString() + '. ' : '')
        + 'The page resumes when the agent responds.', ['health'])];
  }
  const found = [];
  if (health && STAGES[health.lifecycle]) {
    const [remedy, words] = STAGES[health.lifecycle];
    found.push(trouble('This agent is ' + health.lifecycle, '', remedy, words));
  }
  for (const {trouble: kind, reason} of health?.troubles ?? []) {
    if (kind === 'lost' && swarm.overview?.lostGroups.length > 0) {
      continue; // gaps() has the details
    }
    const [remedy, words] = REMEDIES[kind] ?? ['', ['health']];
    found.push(trouble('This agent has a problem: ' + kind, reason, remedy, words));
  }
  if (refusal !== null) {
    found.push(trouble('This page gets no live updates', refusal.message, 'Close other pages of this agent, or raise api.watchersMax.'));
  }
  const leaderless = shards?.filter(shard => !shard.leader).length;
  if (leaderless > 0) {
    found.push(trouble('The ledger has ' + plural(leaderless, 'shard') + ' without a leader', '', 'A shard needs a majority of its replicas:', ['ledger', 'status']));
  }
  return [...dead(census()), ...gaps(), ...found, ...outages];
}

function headline() {
  if (swarm.failure !== null) {
    return {good: '', bad: 'The agent is not responding'};
  }
  const {live, dead: gone, lost, groups, partial} = census();
  const ill = swarm.health !== null && !(swarm.health.status === 'ok' && swarm.health.ready);
  return {
    good: live === 1 && gone === 0 && !partial ? 'This agent is alone in its swarm'
      : (partial ? 'At least ' : '') + plural(live, 'member') + (live === 1 ? ' is' : ' are') + ' alive'
        + (groups > 1 ? ' in ' + plural(groups, 'group') : ''),
    bad: [
      gone > 0 && number(gone) + (gone === 1 ? ' is' : ' are') + ' dead',
      lost > 0 ? plural(lost, 'group') + (lost === 1 ? ' is' : ' are') + ' lost' : ill && 'This agent has a problem',
      outages[0]?.title,
    ].filter(Boolean).join('. '),
  };
}

const updateSoon = swarm.throttled(() => {
  status = {...headline(), problems: problems()};
  const now = JSON.stringify([status, swarm.failure?.status, swarm.self?.id]);
  if (now !== announced) {
    announced = now;
    swarm.emit('status');
  }
}, () => swarm.members.size > 200 ? UPDATE_MILLIS : 0);

/** Describes a service with failed checks, with the reason that its nearest unhealthy instance gives. */
async function outage({name, healthy, instances}) {
  const found = await fetchJson('services/' + encodeURIComponent(name) + '?health=any&most=' + Math.min(SEARCHED_MAX, healthy + 1)).catch(() => null);
  const first = found?.instances.find(instance => !instance.healthy);
  return {
    title: name + ' has ' + (healthy === 0 ? 'no healthy instance' : plural(instances - healthy, 'unhealthy instance')),
    reason: first?.reason ? 'At ' + (first.agentName || first.agent) + ': ' + first.reason : '',
    link: ['See its instances', href('services', name)],
    commands: [{words: ['service', 'find'], operands: [name], options: ['--all']}],
  };
}

let hasLedger = true;

async function readShards() {
  shards = !hasLedger ? undefined : await fetchJson('ledger-status').then(ledger => ledger.shards, error => {
    hasLedger = error.kind !== 'no-ledger';
  });
  swarm.emit('services');
  updateSoon();
}

let readingServices = false;

const readServicesSoon = swarm.throttled(async () => {
  if (readingServices) {
    readServicesSoon();
    return;
  }
  readingServices = true;
  services = await fetchJson('services').then(data => ({data, error: null}), error => ({data: services.data, error}));
  swarm.emit('services');
  outages = await Promise.all((services.data?.services ?? []).filter(service => service.healthy < service.instances)
    .sort((one, other) => one.healthy - other.healthy).slice(0, OUTAGES_MAX).map(outage));
  readingServices = false;
  updateSoon();
}, SERVICES_MILLIS);

// A service is an entry of its agent, and disappears with that agent. In a tree, the page's watch does not see it.
swarm.on('entry', ({entry}) => /^murmur\/(service\/|absent)/.test(entry.name ?? '') && readServicesSoon());
swarm.on('members', () => swarm.inTree || readServicesSoon());
swarm.on('beat', readServicesSoon);
swarm.on('beat', readShards);
swarm.on('members', updateSoon);
swarm.on('state', updateSoon);
