package history

// What the app announces, and what a user finds at the end. Text is an announcement's text.
const (
	OpAnnounce          Op = "announce"
	OpAnnouncementFound Op = "announcement-found" // once for each copy in the user's histories
	OpAnnouncementWrong Op = "announcement-wrong" // Text says which count or list is wrong
	OpAnnouncementsRead Op = "announcements-read" // the last event; OK: all that was found is recorded
)
