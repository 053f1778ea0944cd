// The headline: the overall status, and each problem with its remedy.
import {fetchJson, ApiError} from './agent.js';
import {command, make, number, plural, refill, shorten} from './elements.js';
import {REMEDIES, STAGES} from './remedies.js';
import * as swarm from './swarm.js';

/** Health has no watch, so the page polls it about as often as a probe would. */
const HEALTH_MILLIS = 5_000;
const SHOW_MILLIS = 200;
const NAMED_MAX = 5;
const FORGET_MAX = 3;
const PARTIAL_BECAUSE = {
  missing: 'Some groups did not respond.',
  changing: 'Groups are being formed or split.',
  cut_off: 'The top of the tree did not respond in time.',
  throttled: 'The swarm is answering too many requests.',
};

const headline = document.getElementById('headline');
const list = document.getElementById('troubles');
let health = null;
let failure = null;
let lastResponse = '';
let rendered = '';
const warnings = new Map();

export function showAgent(version) {
  document.title = version.name + ' · Murmur';
  document.getElementById('agent').textContent =
    'as ' + version.name + ' at ' + version.address + ' sees it, Murmur ' + version.version;
}

export function fail(error) {
  failure = error;
  show();
}

/** Replaces the list of problems that a panel reports. */
export function warn(panel, troubles) {
  warnings.set(panel, troubles);
  show();
}

function trouble(title, reason, remedy, ...commands) {
  return {title, reason, remedy, commands};
}

/** Counts the swarm, and lists some of its dead members. In a tree, the roster has only this agent's group. */
function census() {
  const all = [...swarm.members.values()];
  if (swarm.overview !== null) {
    const {coverage, dead, deadMembers, lostGroups} = swarm.overview;
    return {live: coverage.agents, dead, listed: deadMembers, groups: coverage.groups, lost: lostGroups.length, partial: coverage.partial};
  }
  const listed = all.filter(member => member.status === 'dead');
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

function troubles() {
  if (failure !== null) {
    return failure.status === 401 ? [] : [trouble('Check that its process is running', failure instanceof ApiError ? failure.message : '',
      (lastResponse ? 'The data below is from ' + lastResponse + '. ' : '') + 'The page resumes when the agent responds.', ['health'])];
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
  return [...dead(census()), ...gaps(), ...found, ...[...warnings.values()].flat()];
}

function sentence() {
  if (failure !== null) {
    return failure.status === 401 ? 'The agent requires a token' : 'The agent is not responding';
  }
  const count = census();
  if (count.live === 0) {
    return 'Connecting to the agent';
  }
  const warning = [...warnings.values()].flat()[0];
  const rest = (count.lost === 0 ? '' : '. ' + plural(count.lost, 'group') + (count.lost === 1 ? ' is' : ' are') + ' lost')
    + (health === null || health.status === 'ok' && health.ready || count.lost > 0 ? '' : '. This agent has a problem')
    + (warning ? '. ' + warning.title : '');
  if (count.live === 1 && count.dead === 0 && !count.partial) {
    return 'This agent is alone in its swarm' + rest;
  }
  return (count.partial ? 'At least ' : '') + plural(count.live, 'member') + (count.live === 1 ? ' is' : ' are') + ' alive'
    + (count.groups > 1 ? ' in ' + plural(count.groups, 'group') : '')
    + (count.dead === 0 ? '' : ', and ' + number(count.dead) + (count.dead === 1 ? ' is' : ' are') + ' dead') + rest;
}

function show() {
  const found = troubles();
  const words = sentence();
  if (headline.textContent !== words) {
    headline.textContent = words;
  }
  const now = JSON.stringify(found);
  if (now === rendered) {
    return;
  }
  rendered = now;
  document.documentElement.classList.toggle('ill', found.length > 0);
  document.documentElement.classList.toggle('stale', failure !== null);
  list.hidden = found.length === 0;
  refill(list, found.map(({title, reason, remedy, commands}) => make('article', {},
    make('h2', {}, title), reason ? make('p', {class: 'reason'}, reason) : null, make('p', {}, remedy), ...commands.map(words => command(...words)))));
}

async function poll() {
  if (document.hidden) {
    return;
  }
  try {
    health = await fetchJson('health/ready');
    lastResponse = new Date().toLocaleTimeString();
    if (failure !== null && failure.status !== 401) {
      failure = null;
    }
    show();
    if (failure === null) {
      swarm.beat();
    }
  } catch (error) {
    fail(error);
  }
}

export function start() {
  let waiting = false;
  swarm.on('members', () => {
    if (!waiting) {
      waiting = true;
      setTimeout(() => {
        waiting = false;
        show();
      }, SHOW_MILLIS);
    }
  });
  swarm.on('overview', show);
  swarm.on('state', error => {
    failure = error;
    show();
  });
  poll();
  setInterval(poll, HEALTH_MILLIS);
  document.addEventListener('visibilitychange', poll);
}
