// The API client. The token is kept only in this module, so it is discarded with the page.
const API = '../v1/';
const BACKOFF_MILLIS = {first: 500, longest: 10_000};

/** Longer than any request of the page waits at the agent. */
const TIMEOUT_MILLIS = 30_000;
/** By default, a watch has a heartbeat at least every 30 s. */
const SILENCE_MILLIS = 65_000;

let token = '';
let clockOffsetMillis = 0;

export function useToken(text) {
  token = text.replace(/[^!-~]/g, '?'); // a header cannot hold it, and the agent should be the one to refuse it
}

/** Returns the agent's time, to a second. This machine's may differ. */
export function agentMillis() {
  return Date.now() + clockOffsetMillis;
}

/** An error response from the agent. */
export class ApiError extends Error {
  constructor(problem) {
    super(problem.title + ': ' + problem.detail);
    this.status = problem.status;
    this.kind = problem.type.replace('urn:murmur:problem:', '');
  }
}

export async function request(path, options) {
  const headers = {...options.headers};
  if (token) {
    headers.Authorization = 'Bearer ' + token;
  }
  const response = await fetch(API + path, {...options, headers}).catch(() => {
    throw new Error('The agent did not respond.' + (options.method ? ' It may have made the change.' : ''));
  });
  clockOffsetMillis = Date.parse(response.headers.get('Date')) - Date.now() || 0;
  if ((response.headers.get('Content-Type') || '').includes('problem')) {
    throw new ApiError(await response.json());
  }
  return response;
}

/** Appends the parameters that have a value to a path. */
export function withQuery(path, parameters) {
  const query = new URLSearchParams(Object.entries(parameters).filter(([, value]) => (value ?? '') !== '')).toString();
  return query ? path + '?' + query : path;
}

/** Keeps the digits of a number that is too large for JavaScript, as a string. */
function exactly(_, value, context) {
  return typeof value === 'number' && Math.abs(value) > Number.MAX_SAFE_INTEGER ? context?.source ?? value : value;
}

/** Sends a request and returns the JSON response, or null if it is empty. */
export async function fetchJson(path, {signal, timeoutMillis = TIMEOUT_MILLIS, ...options} = {}) {
  const signals = [AbortSignal.timeout(timeoutMillis), signal].filter(Boolean);
  const text = await (await request(path, {...options, signal: AbortSignal.any(signals)})).text();
  return JSON.parse(text || 'null', /":\s*-?\d{16}/.test(text) ? exactly : undefined); // a reviver is slow
}

/** Parses server-sent events in the agent's format: one field per line, then an empty line. */
async function read(body, onEvent) {
  const reader = body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = '';
  for (;;) {
    const silence = setTimeout(() => reader.cancel().catch(() => {}), SILENCE_MILLIS);
    const {done, value} = await reader.read().finally(() => clearTimeout(silence));
    if (done) {
      return;
    }
    const events = (rest + value).split('\n\n');
    rest = events.pop();
    for (const event of events) {
      const fields = Object.fromEntries(event.split('\n').map(line => {
        const colon = line.indexOf(': ');
        return [line.slice(0, colon), line.slice(colon + 2)];
      }));
      if (fields.event) {
        onEvent(fields.event, JSON.parse(fields.data), fields.id);
      }
    }
  }
}

function pause(millis, signal) {
  return new Promise(resolve => {
    const timer = setTimeout(resolve, millis);
    signal.addEventListener('abort', () => {
      clearTimeout(timer);
      resolve();
    }, {once: true});
  });
}

/**
 * A watch that reconnects after a disconnect. A hidden page stops its watches, because a browser shares six connections
 * per agent among all its tabs.
 */
export class Watch {
  #path;
  #onEvent;
  #onError;
  #resumes;
  #last = null;
  #controller = null;

  /**
   * @param onError called with the error when the watch is interrupted
   * @param resumes whether to continue after the last event, rather than from the current state
   */
  constructor(path, onEvent, onError, resumes = false) {
    this.#resumes = resumes;
    this.#path = path;
    this.#onEvent = onEvent;
    this.#onError = onError;
  }

  start() {
    if (this.#controller === null) {
      this.#controller = new AbortController();
      this.#run(this.#controller.signal);
    }
  }

  stop() {
    this.#controller?.abort();
    this.#controller = null;
  }

  async #run(signal) {
    let millis = BACKOFF_MILLIS.first;
    while (!signal.aborted) {
      try {
        const headers = this.#last === null ? {} : {'Last-Event-ID': this.#last};
        const response = await request(this.#path, {headers, signal});
        await read(response.body, (name, data, id) => {
          millis = BACKOFF_MILLIS.first;
          this.#last = this.#resumes ? id ?? this.#last : null;
          this.#onEvent(name, data);
        });
        throw new Error('the agent closed the watch');
      } catch (error) {
        if (signal.aborted) {
          return;
        }
        this.#onError(error);
        if (error.status === 401 || error.status === 404) {
          this.stop();
          return;
        }
      }
      await pause(millis, signal);
      millis = Math.min(2 * millis, BACKOFF_MILLIS.longest);
    }
  }
}
