package io.murmur.sidecar.demo;

import io.murmur.config.Config;
import io.murmur.ledger.api.LedgerStatus;
import io.murmur.ledger.exchange.ExchangeAudit;
import io.murmur.ledger.exchange.TradingFloor;
import io.murmur.sidecar.log.Console;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Trades on the ledger's example state machine while leaders are stopped, then audits the books. */
@Command(
        name = "exchange",
        description =
                "Trade 15 symbols on a ledger of nine agents while its leaders are stopped, then audit the books.")
final class ExchangeCommand implements Callable<Integer> {
    private static final int TURN_SECONDS = 3;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(names = "--seconds", paramLabel = "N", description = "How long to trade (default: 20).")
    private int seconds = 20;

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "Orders a second, for all shards together (default: 600).")
    private int rate = 600;

    @Option(names = "--seed", paramLabel = "N", description = "Chooses the orders (default: 1).")
    private long seed = 1;

    @Option(names = "--calm", description = "Stop no agent.")
    private boolean calm;

    @Override
    public Integer call() throws InterruptedException {
        if (seconds < 1 || rate < 1) {
            throw new ParameterException(spec.commandLine(), "--seconds and --rate must be at least 1.");
        }
        try (Console _ = Console.install(
                        spec.commandLine().getErr(), new Config.Log(Config.LogFormat.PLAIN, Config.LogLevel.ERROR));
                ExchangeAgents agents = new ExchangeAgents()) {
            Runtime.getRuntime().addShutdownHook(new Thread(agents::close));
            found(agents);
            TradingFloor floor = new TradingFloor(steps -> agents.ledger().transact(steps), seed);
            trade(agents, floor);
            return audit(floor);
        } catch (IOException | ExecutionException | CompletionException e) {
            say("\nFAILED  " + e.getMessage());
            return 1;
        }
    }

    private void found(ExchangeAgents agents) throws IOException, InterruptedException, ExecutionException {
        say("\n1  Nine agents in three zones find each other by gossip, and found a ledger.");
        for (String name : ExchangeAgents.NAMES) {
            agents.start(name);
        }
        agents.awaitLeaders();
        for (LedgerStatus.OfShard shard : agents.ledger().status().shards()) {
            say("   shard " + shard.shard() + "   " + String.join(", ", shard.members()));
        }
    }

    private void trade(ExchangeAgents agents, TradingFloor floor)
            throws IOException, InterruptedException, ExecutionException {
        say("\n2  Traders send " + rate + " orders a second. Some trade in two books at once, or in neither.");
        long began = System.nanoTime();
        FutureTask<Boolean> trading = new FutureTask<>(() -> {
            floor.trade(rate, Duration.ofSeconds(seconds));
            return true;
        });
        Thread.ofPlatform().daemon().name("murmur-traders").start(trading);
        Optional<String> stopped = Optional.empty();
        for (int turn = 0; !endsSoon(trading); turn++) {
            int shard = turn / 2 % ExchangeAgents.SHARDS;
            String news = "";
            if (stopped.isPresent()) {
                agents.start(stopped.get());
                news = stopped.get() + " is back"
                        + agents.leader(shard)
                                .map(name -> ", and " + name + " leads")
                                .orElse("");
                stopped = Optional.empty();
            } else if (!calm && turn % 2 == 0) {
                stopped = agents.leader(shard);
                stopped.ifPresent(agents::stop);
                news = stopped.map(name -> name + ", the leader of shard " + shard + ", is stopped")
                        .orElse("");
            }
            say(String.format(
                    Locale.ROOT,
                    "   %3.0f s %,9d orders   %s",
                    (System.nanoTime() - began) / 1e9,
                    floor.orders(),
                    news));
        }
    }

    private static boolean endsSoon(Future<?> trading) throws InterruptedException, ExecutionException {
        try {
            trading.get(TURN_SECONDS, TimeUnit.SECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        }
    }

    private int audit(TradingFloor floor) {
        say("\n3  The books are compared with what the traders were told.");
        ExchangeAudit audit = floor.audit();
        say(String.format(
                Locale.ROOT,
                "   %,d orders, %,d fills, %,d trades across books",
                audit.orders(),
                audit.fills(),
                audit.swaps()));
        audit.faults().forEach(fault -> say("   " + fault));
        say(
                audit.faults().isEmpty()
                        ? "\nDone: the books balance, and no order was lost or doubled."
                        : "\nFAILED  the books are wrong");
        return audit.faults().isEmpty() ? 0 : 1;
    }

    private void say(String line) {
        line.stripTrailing().lines().forEach(spec.commandLine().getOut()::println);
    }
}
