package io.murmur.sim.report;

import io.murmur.sim.run.Incident;
import io.murmur.sim.scenario.Fault;
import java.util.List;
import java.util.Locale;

/** Human-readable descriptions of faults. */
final class FaultDescriptions {
    private FaultDescriptions() {}

    /** Returns the rounds in which a fault was active. */
    static String when(Fault fault) {
        if (fault.isPermanent()) {
            return "from round " + fault.from();
        }
        return fault.to() - fault.from() > 1
                ? "rounds " + fault.from() + " to " + (fault.to() - 1)
                : "round " + fault.from();
    }

    /** Returns what happened, to how many agents, and where. The text is also a value in the JSON result. */
    static String what(Incident incident) {
        int hit = incident.agents();
        List<String> regions = incident.fault().regions();
        String where = regions.isEmpty() ? "" : " in " + String.join(", ", regions);
        return switch (incident.fault()) {
            case Fault.Crash _ -> plural(hit, "agent") + where + " crashed";
            case Fault.Restart restart ->
                plural(hit, "agent") + " started again" + (restart.moved() ? " at another address" : "")
                        + (restart.kept() ? " with what they held" : "");
            case Fault.Skip skip -> skip.seconds() + " s passed at once";
            case Fault.Forget _ -> plural(hit, "crashed agent") + " were forgotten";
            case Fault.Join _ -> plural(hit, "agent") + " joined";
            case Fault.Replace _ -> plural(hit, "agent") + " left after new ones had joined";
            case Fault.Leave _ -> plural(hit, "agent") + where + " left";
            case Fault.Partition cut ->
                Percent.of(cut.share()) + " of the agents" + where + " (" + hit + ") were "
                        + (cut.oneWay() ? "not heard by" : "cut off from") + " the others";
            case Fault.CutOff _ -> "a zone of " + plural(hit, "agent") + " was cut off";
            case Fault.Loss loss -> Percent.of(loss.share()) + " of the datagrams" + where + " were lost";
            case Fault.Hostile _ -> plural(hit, "hostile datagram") + " arrived";
            case Fault.Clock clock -> plural(hit, "clock") + where + " went wrong, by up to " + clock.seconds() + " s";
            case Fault.Sleep _ -> plural(hit, "machine") + where + " slept";
            case Fault.Slow slow -> plural(hit, "agent") + where + " worked in one round of " + slow.oneRoundIn();
            case Fault.Pause _ -> plural(hit, "agent") + where + " paused";
            case Fault.Load load ->
                "other work took " + Percent.of(load.share()) + " of the CPU of " + plural(hit, "agent") + where;
            case Fault.FullDisk _ -> plural(hit, "disk") + where + " had no room";
            case Fault.Lie lie ->
                plural(hit, "member") + where + " lied"
                        + (lie.behaviour().isDishonest()
                                ? ": " + lie.behaviour().name().toLowerCase(Locale.ROOT)
                                : "");
        };
    }

    static String plural(int number, String thing) {
        return String.format(Locale.ROOT, "%,d %s%s", number, thing, number == 1 ? "" : "s");
    }
}
