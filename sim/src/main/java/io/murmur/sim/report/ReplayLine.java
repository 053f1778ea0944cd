package io.murmur.sim.report;

/** Writes what a user needs to repeat a run: the command, its words and its seeds. */
public final class ReplayLine {
    private ReplayLine() {}

    /** Returns the command that starts the simulator. The launcher sets the property only in a checkout. */
    public static String sim() {
        return System.getProperty("murmur.root") == null ? "murmur sim" : "./murmur sim";
    }

    /** Names the seeds of some runs. */
    public static String seeds(int runs, long first) {
        return runs == 1 ? "seed " + first : runs + " seeds from " + first + " on";
    }

    /** Returns a word of a command line, in quotes if a shell would take it for something else. */
    public static String quoted(String word) {
        return word.matches("[\\w./:,+-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
