package io.murmur.program;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;
import io.murmur.protocol.ArchitectureTest.KernelRules;
import io.murmur.protocol.testing.MainClasses;

/** The driver obeys the kernel rules, and the public interface exposes no kernel. */
@AnalyzeClasses(packages = "io.murmur.program", importOptions = MainClasses.class)
@ArchTag("thorough")
class ArchitectureTest {
    @ArchTest
    static final ArchTests kernel = ArchTests.in(KernelRules.class);

    @ArchTest
    static final ArchRule theInterfaceUsesOnlyTheJdk = classes()
            .that()
            .resideInAPackage("io.murmur.program")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage("io.murmur.program", "java..", "org.jspecify..");
}
