package io.murmur.protocol.testing;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;

/**
 * Excludes test classes. ArchUnit's own option knows only Maven's default directory, and the quick build uses another.
 */
public final class MainClasses implements ImportOption {
    @Override
    public boolean includes(Location location) {
        return !location.contains("/target/test-") && !location.contains("-tests.jar");
    }
}
