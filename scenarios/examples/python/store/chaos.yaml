question: Does every read return the latest completed write when links are slow or cut?
use: lab.yaml
chaos: {kinds: [slow, cut], faults: 1..3, for: 200ms..2s, from: 1s, to: 6s}
