package history

// Events of the announcement workload. Text is the announcement's text.
const (
	OpAnnounce          Op = "announce"
	OpAnnouncementFound Op = "announcement-found" // recorded once for each copy that the user finds at the end
	OpAnnouncementWrong Op = "announcement-wrong" // Text describes an incorrect count or list
	OpAnnouncementsRead Op = "announcements-read" // the last event; OK means that all findings are recorded
)
