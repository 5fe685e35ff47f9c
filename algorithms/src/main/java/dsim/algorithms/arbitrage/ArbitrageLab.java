package dsim.algorithms.arbitrage;

import dsim.algorithms.lab.Input;
import dsim.algorithms.lab.Lab;
import dsim.algorithms.pricefeed.input.QuoteScript;

/// The lab in which a subscriber of a price feed looks for profitable cycles with Bellman–Ford.
public final class ArbitrageLab {

    public static final Lab LAB = Lab.named("arbitrage", "arbitrage")
            .scenario("arbitrage-bellman-ford")
            .topic("forex")
            .metric("arbitrage.opportunities")
            .server("serve", "pricefeed")
            .input(
                    "--script",
                    "prices.csv",
                    "your prices, in rows such as 0,EUR,USD,1.10",
                    new Input.Places.Table(QuoteScript::clean))
            .input("--fee", "0.1%", "what each exchange costs")
            .input("--max-age", "3s", "after which time the detector drops a price")
            .input(Input.LATENCY)
            .experiment("What are the weights and the rounds of Bellman–Ford?", "--details")
            .experiment("How much profit does a small fee leave?", "--fee 0.1%")
            .experiment("At which fee does the cycle stop paying?", "--fee 1%")
            .experiment("What if the feed invents changing prices?", "--set nodes.feed.params.script=")
            .experiment("Do several detectors find the cycle?", "--nodes detector=3")
            .build();

    private ArbitrageLab() {}
}
