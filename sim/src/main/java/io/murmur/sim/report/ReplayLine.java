package io.murmur.sim.report;

/** Formats the parts of a command line that repeats a run. */
public final class ReplayLine {
    private ReplayLine() {}

    /** Returns the command that starts the simulator. The launcher sets the property only in a checkout. */
    public static String sim() {
        return System.getProperty("murmur.root") == null ? "murmur sim" : "./murmur sim";
    }

    /** Describes a range of consecutive seeds. */
    public static String seeds(int runs, long first) {
        return runs == 1 ? "seed " + first : runs + " seeds starting at " + first;
    }

    /** Quotes an argument for the shell if necessary. */
    public static String quoted(String word) {
        return word.matches("[\\w./:,=+-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
