package io.murmur.sidecar;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.murmur.protocol.testing.MainClasses;

/** Rules for the sidecar and every module on its class path, which is all but the simulator and the client. */
@ArchTag("slow")
@AnalyzeClasses(packages = "io.murmur", importOptions = MainClasses.class)
class ArchitectureTest {
    /** Features depend on the HTTP server, so this also keeps the server free of them. */
    @ArchTest
    static final ArchRule packagesFormNoCycle =
            slices().matching("io.murmur.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule onlyCommandsDependOnTheAssembly = noClasses()
            .that()
            .resideOutsideOfPackages("io.murmur.sidecar.run", "io.murmur.sidecar.cli..", "io.murmur.sidecar.cli.demo")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.murmur.sidecar.run");
}
