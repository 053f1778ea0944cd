package io.murmur.sidecar.cli.base;

/** Reports a part that the slim image lacks, and names the full image. */
public final class SlimImage {
    /** The name of the full image. Only the slim one sets it. */
    private static final String FULL_IMAGE = "murmur.fullImage";

    private SlimImage() {}

    /** Runs in place of the simulator. */
    public static void main(String[] arguments) {
        System.err.println("murmur: " + missing("simulator"));
        System.exit(Failure.MISUSE);
    }

    /** Fails in the slim image, and does nothing elsewhere. */
    public static void refuse(String part) {
        if (System.getProperty(FULL_IMAGE) != null) {
            throw Failure.misuse(missing(part));
        }
    }

    private static String missing(String part) {
        return "the slim image has no " + part + "; use the image " + System.getProperty(FULL_IMAGE);
    }
}
