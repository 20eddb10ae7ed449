package main

// report decodes the output of "quorate bench SCENARIO --json" for any scenario. It has only the fields that the
// document uses.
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

// figures are the results of one load.
type figures struct {
	Completed float64 `json:"completed_per_s"`
	OverLimit uint64  `json:"over_limit"`
	Failed    uint64  `json:"errors"`
	Latency   latency `json:"latency_ms"`
	ServerCPU float64 `json:"server_cpu_us_per_message"`
	RSS       float64 `json:"server_rss_bytes"`
}

// fanout holds the report fields of "quorate bench fanout".
type fanout struct {
	Members     int     `json:"members"`
	Groups      int     `json:"groups"`
	Deliveries  float64 `json:"deliveries_per_s"`
	Delivery    latency `json:"delivery_ms"`
	Missing     uint64  `json:"missing"`
	DeliveryCPU float64 `json:"server_cpu_us_per_delivery"`
}

// sessions holds the report fields of "quorate bench connections". A fan-out report also sets Sessions.
type sessions struct {
	Sessions   int     `json:"sessions"`
	IdleCores  float64 `json:"idle_cores"`
	PerSession struct {
		RSS float64 `json:"rss_bytes"`
	} `json:"per_session"`
}

// failover holds the report fields of "quorate bench failover".
type failover struct {
	Conversations int     `json:"conversations"`
	Longest       float64 `json:"longest_without_success_ms"`
	Silent        int     `json:"silent"`
	Acknowledged  int     `json:"acknowledged"`
	Lost          int     `json:"lost"`
	Twice         int     `json:"twice"`
	Unordered     int     `json:"unordered"`
}
