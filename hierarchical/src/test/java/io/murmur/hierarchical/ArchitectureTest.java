package io.murmur.hierarchical;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import io.murmur.protocol.ArchitectureTest.KernelRules;
import io.murmur.protocol.testing.MainClasses;
import java.util.List;

/** The hierarchical kernel obeys the kernel rules, and its packages have no dependency cycles. */
@AnalyzeClasses(packages = "io.murmur.hierarchical", importOptions = MainClasses.class)
class ArchitectureTest {
    /** In the reading order of the module's package-info. */
    private static final List<String> PACKAGES = List.of(
            "summary",
            "tree",
            "wire",
            "voting.agreement",
            "voting.epoch",
            "voting.proof",
            "voting.chain",
            "voting.voter",
            "voting",
            "election",
            "spread",
            "group",
            "join",
            "legacy",
            "bridge",
            "report",
            "reshape",
            "top",
            "facts",
            "aggregate",
            "gather.query",
            "gather",
            "aggregate.publish",
            "index",
            "values",
            "census.proof",
            "census",
            "agent");

    @ArchTest
    static final ArchTests kernel = ArchTests.in(KernelRules.class);

    @ArchTest
    static void eachPackageUsesOnlyThoseBeforeIt(JavaClasses classes) {
        for (int i = 0; i < PACKAGES.size() - 1; i++) {
            String[] later = PACKAGES.subList(i + 1, PACKAGES.size()).stream()
                    .map(name -> "io.murmur.hierarchical." + name)
                    .toArray(String[]::new);
            noClasses()
                    .that()
                    .resideInAPackage("io.murmur.hierarchical." + PACKAGES.get(i))
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(later)
                    .check(classes);
        }
    }
}
