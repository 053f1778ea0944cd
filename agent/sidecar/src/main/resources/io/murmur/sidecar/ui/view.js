// The view library, and the hooks that connect a view to the agent. Preact inserts all strings as text.
import htm from './htm.js';
import {h} from './preact.js';
import {useLayoutEffect, useMemo, useReducer, useRef, useState} from './preacthooks.js';
import {fetchJson, Watch} from './agent.js';
import * as swarm from './swarm.js';

export {useLayoutEffect, useRef, useState};
export const html = htm.bind(h);

const RELOAD_MILLIS = 500;
/** A slow request is repeated less often. The pause is bounded, because the view is out of date meanwhile. */
const RELOAD_FACTOR = 4;
const RELOAD_MILLIS_MAX = 2_000;
/** Only a restart of the agent resolves these problems. */
const DISABLED = ['flat', 'no-ledger', 'no-authority', 'no-traces'];

function useRender() {
  return useReducer(count => count + 1, 0)[1];
}

/** Returns a function that calls the listener of the latest render. */
function useLatest(listener) {
  const latest = useRef();
  latest.current = listener;
  return (...all) => latest.current(...all);
}

/** Calls a listener for each message on a topic of the swarm. */
export function useListener(topic, listener) {
  const call = useLatest(listener);
  useLayoutEffect(() => swarm.on(topic, call), [topic]);
}

/** Renders again after messages on a topic, at most once in an interval. */
export function useTopic(topic, millis = 0) {
  const render = useRender();
  useListener(topic, useMemo(() => swarm.throttled(render, millis), []));
}

/**
 * Loads data when the key changes, and again on each beat. Returns {data, error, reload}. After an error it keeps the
 * previous data, unless their subject is gone.
 *
 * @param key null to load nothing
 * @param load takes an abort signal
 * @param polls decides from the data whether a beat reloads them
 */
export function useLoad(key, load, polls = () => true) {
  const render = useRender();
  const state = useMemo(() => loader(key === null ? async () => undefined : load, render), [key]);
  useLayoutEffect(() => {
    state.reload();
    return state.close;
  }, [state]);
  useListener('beat', () => (state.error ? !isDisabled(state.error) : state.data && polls(state.data)) && state.reload());
  return state;
}

export function useJson(path, polls) {
  return useLoad(path, signal => fetchJson(path, {signal}), polls);
}

export function isDisabled(error) {
  return DISABLED.includes(error?.kind);
}

/** Runs one load at a time. Reloads that are requested meanwhile become one. */
function loader(load, onChange) {
  const closed = new AbortController();
  let wanted = false;
  let running = false;
  const state = {data: undefined, error: null, close: () => closed.abort(), reload};

  async function reload() {
    wanted = true;
    if (running) {
      return;
    }
    running = true;
    while (wanted && !closed.signal.aborted) {
      wanted = false;
      const start = performance.now();
      Object.assign(state, await load(closed.signal).then(
        data => ({data, error: null}), error => ({data: error.status === 404 ? undefined : state.data, error})));
      onChange();
      const millis = state.error ? 0 : Math.min(RELOAD_MILLIS_MAX, RELOAD_FACTOR * (performance.now() - start));
      await new Promise(resolve => setTimeout(resolve, Math.max(RELOAD_MILLIS, millis)));
    }
    running = false;
  }

  return state;
}

/**
 * Watches a path while the page is visible. The swarm's own watch takes one of the page's two connections, so a
 * view may have only one.
 *
 * @param path null to watch nothing
 */
export function useWatch(path, onEvent, {onError = () => {}, resumes = false} = {}) {
  const call = useLatest(onEvent);
  useLayoutEffect(() => {
    if (path === null) {
      return undefined;
    }
    const watch = new Watch(path, call, onError, resumes);
    const follow = () => swarm.watching ? watch.start() : watch.stop();
    const unsubscribe = swarm.on('watching', follow);
    follow();
    return () => {
      unsubscribe();
      watch.stop();
    };
  }, [path]);
}
