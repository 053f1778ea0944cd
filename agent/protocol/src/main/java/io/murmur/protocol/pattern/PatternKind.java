package io.murmur.protocol.pattern;

/** The kinds of pattern that are detected. */
public enum PatternKind {
    /** The same agents repeatedly write at the same time. */
    LOCKSTEP("lockstep"),
    /** Members fail in several successive waves. */
    CASCADE("cascade"),
    /** Agents that published different values under one name now publish the same. */
    CONVERGENCE("convergence"),
    /** Agents that agreed under one name are now divided between two values. */
    SPLIT("split"),
    /** One agent's numeric values are far from all others. */
    ANOMALY("anomaly"),
    /** Most agents switched to the same value within seconds. */
    HERDING("herding");

    private final String word;

    PatternKind(String word) {
        this.word = word;
    }

    /** Returns the name used in the API, scenarios and telemetry. */
    public String word() {
        return word;
    }
}
