package io.murmur.sidecar.feature.enrol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sidecar.cli.enrol.Admissions;
import io.murmur.sidecar.cli.enrol.Expulsion;
import io.murmur.sidecar.feature.enrol.IssuerDocuments.IssuerDocument;
import io.murmur.sidecar.feature.enrol.IssuerDocuments.IssuersDocument;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.EnrolmentDocument;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.EnrolmentsDocument;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.IssuerKnowledgeDocument;
import io.murmur.sidecar.trust.authority.Delegation;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What {@link AdmissionProperties} does not draw: relays, full logs and ephemeral members. */
class AdmissionsTest {
    private static final IssuerDocument ADA =
            new IssuerDocument("a", "ada", "", false, "fleet", Delegation.RETIRED, "");
    private static final IssuerDocument BEN = new IssuerDocument("b", "ben", "127.0.0.1:1", true, "fleet", 9, "");
    private static final IssuerDocument CLEO = new IssuerDocument("c", "cleo", "127.0.0.1:1/5", true, "fleet", 9, "");

    private static Admissions whereCleoConfirms(String... retired) {
        List<IssuerKnowledgeDocument> knowledge = List.of(
                new IssuerKnowledgeDocument("b", List.of("t"), List.of("a")),
                new IssuerKnowledgeDocument("c", List.of("t"), List.of(retired)));
        return new Admissions(
                List.of(),
                new IssuersDocument(List.of(BEN, CLEO), true, List.of(ADA)),
                new EnrolmentsDocument(
                        List.of(new EnrolmentDocument("e", "eve", "", "t", "a", 1, false, null)),
                        false,
                        null,
                        null,
                        knowledge));
    }

    private static String doubt(Admissions known) {
        return new Expulsion(known, List.of("eve"), List.of(), List.of()).doubt();
    }

    @Test
    void aRelayedIssuerIsNoSpare() {
        assertEquals(List.of(BEN), whereCleoConfirms().admitting());
        assertTrue(whereCleoConfirms().relayed().anyMatch(warning -> warning.contains("cleo is relayed")));
    }

    private static Admissions of(List<String> incomplete, List<String> atCleo, EnrolmentDocument... log) {
        List<IssuerKnowledgeDocument> knowledge = List.of(
                new IssuerKnowledgeDocument("b", List.of("t"), List.of()),
                new IssuerKnowledgeDocument("c", atCleo, List.of()));
        return new Admissions(
                List.of(),
                new IssuersDocument(List.of(BEN, CLEO), true, List.of()),
                new EnrolmentsDocument(List.of(log), true, incomplete, null, knowledge));
    }

    private static EnrolmentDocument enrolled(String name, String token, boolean ephemeral) {
        return new EnrolmentDocument(name, name, "", token, "b", 1, false, ephemeral ? true : null);
    }

    @Test
    void aFullLogSpoilsOnlyTheExpulsionsOfTheTokensThatItHasDropped() {
        EnrolmentDocument eve = enrolled("eve", "t", false);
        assertEquals("", doubt(of(List.of("u"), List.of("t"), eve)));
        assertTrue(doubt(of(List.of("t"), List.of("t"), eve)).contains("a full log"));
    }

    @Test
    void anEphemeralMemberIsExpelledAlone() {
        EnrolmentDocument[] log = {enrolled("eve", "t", true), enrolled("fay", "t", true)};
        Admissions known = of(List.of(), List.of("t"), log);
        Expulsion plan = new Expulsion(known, List.of("eve"), List.of(), List.of());
        assertEquals(List.of(), plan.addSpares(known));
        assertEquals(List.of(Set.of("eve"), Set.of("t"), ""), List.of(plan.ids(), plan.tokens(), plan.doubt()));
    }

    @Test
    void anAgentThatAlsoHasALastingPassportIsNotEphemeral() {
        assertFalse(of(List.of(), List.of(), enrolled("eve", "t", true), enrolled("eve", "u", false))
                .isEphemeral("eve"));
    }

    @Test
    void aRetirementCountsOnceAllIssuersEnforceIt() {
        assertTrue(doubt(whereCleoConfirms()).contains("the issuer c has not confirmed"));
        assertEquals("", doubt(whereCleoConfirms("a")));
    }
}
