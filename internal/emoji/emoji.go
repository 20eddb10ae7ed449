// Package emoji tells one emoji from a text.
//
// The shards call it while they apply commands, so it uses no Unicode table of the Go release. A change of what it
// accepts needs a new format level.
package emoji

import (
	"slices"
	"strings"
)

const (
	joiner = "\u200d"
	keycap = "\u20e3"
	// maxJoined is the most pictures in one emoji: a family of four.
	maxJoined = 4

	regionalA, regionalZ = 0x1f1e6, 0x1f1ff // a pair of these letters is a flag
	tagOffset            = 0xe0000          // from an ASCII character to its invisible tag
)

// regions lists the codes that have a flag. Any other pair of regional indicators is drawn as two letters.
const regions = "AC AD AE AF AG AI AL AM AO AQ AR AS AT AU AW AX AZ BA BB BD BE BF BG BH BI BJ BL BM BN BO BQ BR BS BT BV BW BY BZ " +
	"CA CC CD CF CG CH CI CK CL CM CN CO CP CQ CR CU CV CW CX CY CZ DE DG DJ DK DM DO DZ EA EC EE EG EH ER ES ET EU FI FJ FK FM FO FR " +
	"GA GB GD GE GF GG GH GI GL GM GN GP GQ GR GS GT GU GW GY HK HM HN HR HT HU IC ID IE IL IM IN IO IQ IR IS IT JE JM JO JP " +
	"KE KG KH KI KM KN KP KR KW KY KZ LA LB LC LI LK LR LS LT LU LV LY MA MC MD ME MF MG MH MK ML MM MN MO MP MQ MR MS MT MU MV MW MX MY MZ " +
	"NA NC NE NF NG NI NL NO NP NR NU NZ OM PA PE PF PG PH PK PL PM PN PR PS PT PW PY QA RE RO RS RU RW " +
	"SA SB SC SD SE SG SH SI SJ SK SL SM SN SO SR SS ST SV SX SY SZ TA TC TD TF TG TH TJ TK TL TM TN TO TR TT TV TW TZ " +
	"UA UG UM UN US UY UZ VA VC VE VG VI VN VU WF WS XK YE YT ZA ZM ZW"

// ranges lists inclusive ranges of code points.
type ranges [][2]rune

func (all ranges) contain(c rune) bool {
	return slices.ContainsFunc(all, func(r [2]rune) bool { return r[0] <= c && c <= r[1] })
}

//nolint:gochecknoglobals // lookup tables
var (
	// pictures takes whole blocks where it can, so that it also covers the emoji of later Unicode versions.
	pictures = ranges{
		{0x2194, 0x2199},
		{0x21a9, 0x21aa},
		{0x231a, 0x231b},
		{0x2328, 0x2328},
		{0x23cf, 0x23cf},
		{0x23e9, 0x23fa},
		{0x25aa, 0x25ab},
		{0x25b6, 0x25b6},
		{0x25c0, 0x25c0},
		{0x25fb, 0x25fe},
		{0x2600, 0x2767},
		{0x2795, 0x27bf},
		{0x2934, 0x2935},
		{0x2b05, 0x2b07},
		{0x2b1b, 0x2b1c},
		{0x2b50, 0x2b55},
		{0x1f004, 0x1f004},
		{0x1f0cf, 0x1f0cf},
		{0x1f300, 0x1f64f},
		{0x1f680, 0x1f6ff},
		{0x1f7e0, 0x1f7ff},
		{0x1f90c, 0x1f9ff},
		{0x1fa70, 0x1faff},
	}
	// signs look like letters or punctuation, so they cannot be joined.
	signs = ranges{
		{0xa9, 0xa9},
		{0xae, 0xae},
		{0x203c, 0x203c},
		{0x2049, 0x2049},
		{0x2122, 0x2122},
		{0x2139, 0x2139},
		{0x24c2, 0x24c2},
		{0x3030, 0x3030},
		{0x303d, 0x303d},
		{0x3297, 0x3297},
		{0x3299, 0x3299},
		{0x1f170, 0x1f171},
		{0x1f17e, 0x1f17f},
		{0x1f18e, 0x1f18e},
		{0x1f191, 0x1f19a},
		{0x1f201, 0x1f202},
		{0x1f21a, 0x1f21a},
		{0x1f22f, 0x1f22f},
		{0x1f232, 0x1f23a},
		{0x1f250, 0x1f251},
	}
	skinTones = ranges{{0x1f3fb, 0x1f3ff}}
)

// Bare removes the text and emoji variation selectors, which keyboards use inconsistently.
func Bare(s string) string {
	return strings.ReplaceAll(strings.ReplaceAll(s, "\ufe0f", ""), "\ufe0e", "")
}

// Is reports whether s is one emoji. It accepts all of Unicode 17's, and also pictures that are joined in a way that no
// font knows.
func Is(s string) bool {
	s = Bare(s)
	if key, ok := strings.CutSuffix(s, keycap); ok {
		return len(key) == 1 && strings.Contains("0123456789#*", key)
	}
	if points := []rune(s); isFlag(points) || len(points) == 1 && signs.contain(points[0]) {
		return true
	}
	parts := strings.Split(s, joiner)
	return len(parts) <= maxJoined && !slices.ContainsFunc(parts, func(part string) bool { return !isPicture([]rune(part)) })
}

func isPicture(points []rune) bool {
	return (len(points) == 1 || len(points) == 2 && skinTones.contain(points[1])) && pictures.contain(points[0])
}

func isFlag(points []rune) bool {
	if len(points) == 2 && min(points[0], points[1]) >= regionalA && max(points[0], points[1]) <= regionalZ {
		return strings.Contains(regions, string([]rune{points[0] - regionalA + 'A', points[1] - regionalA + 'A'}))
	}
	if len(points) == 0 || points[0] != '🏴' {
		return false
	}
	var region []rune
	for _, tag := range points[1:] {
		region = append(region, tag-tagOffset)
	}
	return slices.Contains([]string{"gbeng\x7f", "gbsct\x7f", "gbwls\x7f"}, string(region))
}
