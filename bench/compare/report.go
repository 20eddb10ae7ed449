package main

// report is what "quorate bench SCENARIO --json" prints, of all scenarios: as
// much as the document tells of it.
type report struct {
	Machine struct {
		Cores  int    `json:"cores"`
		CPU    string `json:"cpu"`
		Kernel string `json:"kernel"`
		Go     string `json:"go"`
	} `json:"machine"`

	figures
	fanout
	sessions
	failover
	chat

	Transports []lossyTransport `json:"transports"`
}

// figures are what came of one load.
type figures struct {
	Completed float64 `json:"completed_per_s"`
	OverLimit uint64  `json:"over_limit"`
	Failed    uint64  `json:"errors"`
	Latency   latency `json:"latency_ms"`
	ServerCPU float64 `json:"server_cpu_us_per_message"`
	RSS       float64 `json:"server_rss_bytes"`
}

// fanout is what a bench of groups has more.
type fanout struct {
	Members     int     `json:"members"`
	Groups      int     `json:"groups"`
	Deliveries  float64 `json:"deliveries_per_s"`
	Delivery    latency `json:"delivery_ms"`
	Missing     uint64  `json:"missing"`
	DeliveryCPU float64 `json:"server_cpu_us_per_delivery"`
}

// sessions is what the bench of connections has; the number of them a fan-out
// has too.
type sessions struct {
	Sessions   int     `json:"sessions"`
	IdleCores  float64 `json:"idle_cores"`
	PerSession struct {
		RSS float64 `json:"rss_bytes"`
	} `json:"per_session"`
}

// failover is what the bench of a killed node has.
type failover struct {
	Conversations int     `json:"conversations"`
	Longest       float64 `json:"longest_without_success_ms"`
	Silent        int     `json:"silent"`
	Acknowledged  int     `json:"acknowledged"`
	Lost          int     `json:"lost"`
	Twice         int     `json:"twice"`
	Unordered     int     `json:"unordered"`
}
