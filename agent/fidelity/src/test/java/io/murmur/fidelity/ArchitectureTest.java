package io.murmur.fidelity;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** Rules for all modules with more than one package. They are here because this module depends on all of those. */
@AnalyzeClasses(packages = "io.murmur", importOptions = ArchitectureTest.WithoutTests.class)
class ArchitectureTest {
    @ArchTest
    static final ArchRule packagesFormNoCycle =
            slices().matching("io.murmur.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule onlyCommandsStartASidecar = noClasses()
            .that()
            .resideOutsideOfPackages("io.murmur.sidecar.run", "io.murmur.sidecar.cli..", "io.murmur.sidecar.demo")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.murmur.sidecar.run");

    static final class WithoutTests implements ImportOption {
        @Override
        public boolean includes(Location location) {
            return !location.contains("/target/test-") && !location.contains("-tests.jar");
        }
    }
}
