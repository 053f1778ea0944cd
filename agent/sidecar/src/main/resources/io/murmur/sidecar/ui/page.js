// The entry point. A panel is a module with an id, a title and a fill function. To add one, import it and list it in PANELS.
import * as events from './events.js';
import * as groups from './groups.js';
import * as keys from './keys.js';
import * as members from './members.js';
import * as patterns from './patterns.js';
import * as services from './services.js';
import * as votes from './votes.js';
import * as writes from './writes.js';
import {fetchJson, useToken} from './agent.js';
import {make} from './elements.js';
import * as headline from './headline.js';
import * as swarm from './swarm.js';

const PANELS = [members, patterns, services, groups, writes, keys, votes, events];
/** A page that has been hidden for this long stops its watches. */
const HIDDEN_MILLIS = 5_000;

const login = document.getElementById('login');
const token = document.getElementById('token');
const rejected = document.getElementById('rejected');

function build() {
  const container = document.getElementById('panels');
  for (const {title, id, fill} of PANELS) {
    const body = make('div');
    const section = make('section', {id, 'aria-labelledby': id + '-title', hidden: true},
      make('h2', {id: id + '-title'}, title), body);
    container.append(section);
    // A panel stays hidden until it has content.
    fill(body, shown => section.hidden = !shown);
  }
}

async function connect() {
  try {
    const version = await fetchJson('version');
    login.hidden = true;
    headline.showAgent(version);
    swarm.start();
  } catch (error) {
    headline.fail(error);
    if (error.status === 401) {
      rejected.textContent = token.value ? error.message : '';
      login.hidden = false;
      token.focus();
    } else {
      setTimeout(connect, 2_000);
    }
  }
}

login.addEventListener('submit', event => {
  event.preventDefault();
  useToken(token.value.trim());
  connect();
});

let hiddenTimer;
document.addEventListener('visibilitychange', () => {
  clearTimeout(hiddenTimer);
  if (document.hidden) {
    hiddenTimer = setTimeout(swarm.stop, HIDDEN_MILLIS);
  } else if (login.hidden) {
    swarm.start();
  }
});

swarm.on('state', error => {
  if (error?.status === 401) {
    connect();
  }
});
headline.start();
build();
connect();
