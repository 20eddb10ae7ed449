package doctor

import "strings"

// backupAdvice says what to do about the error of a scheduled backup.
func backupAdvice(failure string) string {
	switch {
	case strings.Contains(failure, "permission denied"):
		return `give the location to the node's user: repeat "sudo quorate up" on that server, or use chown -R`
	case strings.Contains(failure, "nothing was pruned"):
		return `the backup itself was made, but old ones pile up: check the location with "quorate backup verify"`
	default:
		return "it retries every minute"
	}
}
