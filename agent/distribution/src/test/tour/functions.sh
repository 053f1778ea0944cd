# shellcheck shell=bash
# What the steps of the tour can use, besides murmur.

export MURMUR_API=${MURMUR_API:-unix:ada/data/api.sock}

# Runs the command $2... at the agent $1.
at() {
    MURMUR_API=unix:$1/data/api.sock "${@:2}"
}

# Runs a command for its text, and again for its JSON.
both() {
    "$@" && "$@" --json | jq -c .
}

# Sends a request to the API: METHOD PATH [CURL_OPTION...]
api() {
    curl -sS --fail-with-body --unix-socket "${MURMUR_API#unix:}" -X "$1" "${@:3}" "http://localhost/v1/$2"
}

# Repeats the change $1 until the watch $2... ends, because a watch does not say when it has begun.
watching() {
    "${@:2}" &
    while kill -0 $! 2>/dev/null; do
        eval "$1" >/dev/null
    done
    wait $!
}

# Prints a stream of the API up to the first line that matches $2, while it repeats the change $3.
stream() {
    watching "${3:-api GET version}" grep -m 1 "$2" <(api GET "$1" --no-buffer --max-time 30 2>/dev/null)
}

id_of() {
    murmur members --name "$1" --json | jq -er '.members[0].id'
}

# Prints how many kinds of signals the Collector has accepted at the receiver $1 over the transport $2.
accepted() {
    curl -fsS 127.0.0.1:8888/metrics | grep -c "^otelcol_receiver_accepted.*otlp/$1.*transport=\"$2\".* [1-9]"
}

# Succeeds if the process $1 has printed a span, a metric and a log record.
printed() {
    grep -cF '[tracer: ' "$1.log" && grep -c '^metric: ' "$1.log" && grep -cF '[scopeInfo: ' "$1.log"
}
