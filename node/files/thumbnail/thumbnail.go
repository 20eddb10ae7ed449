package thumbnail

import (
	"errors"
	"image"
	"math"
	"strconv"
	"strings"
)

const (
	// maxSide is the longest side of a thumbnail.
	maxSide = 4096
	// maxQuery is the longest text that Parse reads.
	maxQuery = 200
)

// ErrPicture is returned for a file that is not an image, or whose thumbnail would cost too much.
var ErrPicture = errors.New("thumbnail: not a picture, or too large a one")

// Wanted is a small picture.
type Wanted struct {
	Width, Height int     // 0: as the other one says
	Percent       float64 // of both sides, in place of them; 0: none
	Fill          bool    // cut off what sticks out; else all of the picture fits into it
	Stretch       bool    // have both sides whatever the picture has
	Quality       int     // of a JPEG, 1 to 100
	JPEG          bool    // else PNG
	// Compact chooses the format in place of JPEG, and may lower the quality, so that the thumbnail
	// has no more bytes than its image. If that is not possible, the result is [ErrPicture].
	Compact bool
}

// Parse reads what stands behind a URL; false: nothing about a small picture.
func Parse(query string) (Wanted, bool) {
	words := strings.Split(query, "/")
	if len(query) > maxQuery || len(words) < 3 {
		return Wanted{}, false
	}
	w := Wanted{Quality: 90}
	switch words[0] {
	case "imageView", "imageView2":
		return w.viewed(words[1:])
	case "imageMogr2":
		if words[1] == "thumbnail" {
			return w.sized(words[2])
		}
	}
	return w, false
}

// viewed reads how a picture is cut, and then names with their values.
func (w Wanted) viewed(words []string) (Wanted, bool) {
	w.Fill = words[0] == "1"
	for words = words[1:]; len(words) >= 2; words = words[2:] {
		n, _ := strconv.Atoi(words[1]) // of no number it is 0
		switch words[0] {
		case "w":
			w.Width = min(n, maxSide)
		case "h":
			w.Height = min(n, maxSide)
		case "q":
			w.Quality = min(max(n, 1), 100)
		case "format":
			w.JPEG = words[1] == "jpg" || words[1] == "jpeg"
		}
	}
	return w, w.Width >= 0 && w.Height >= 0 && w.Width+w.Height > 0
}

// sized reads a size as the SDK for Swift writes it: "100.0x50.0!" or "!50.0p".
func (w Wanted) sized(text string) (Wanted, bool) {
	if percent, ok := strings.CutSuffix(strings.TrimPrefix(text, "!"), "p"); ok {
		w.Percent, _ = strconv.ParseFloat(percent, 64) // of no number it is 0
		return w, w.Percent > 0 && w.Percent <= 100
	}
	width, height, _ := strings.Cut(strings.TrimSuffix(text, "!"), "x")
	x, _ := strconv.ParseFloat(width, 64)
	y, _ := strconv.ParseFloat(height, 64)
	if !(x >= 1 && y >= 1) { // nor NaN
		return w, false
	}
	w.Width, w.Height, w.Stretch = int(min(x, maxSide)), int(min(y, maxSide)), true
	return w, true
}

// normalized clears what has no effect on the result, so that equal thumbnails have one cache key.
func (w Wanted) normalized() Wanted {
	if !w.JPEG && !w.Compact {
		w.Quality = 0
	}
	w.Fill = w.Fill && w.Width > 0 && w.Height > 0
	return w
}

// fit says which part of a picture is shown, and how large.
func (w Wanted) fit(all image.Rectangle) (part image.Rectangle, width, height int) {
	x, y := float64(all.Dx()), float64(all.Dy())
	byWidth, byHeight := float64(w.Width)/x, float64(w.Height)/y
	scale := min(byWidth, byHeight)
	switch {
	case w.Percent > 0:
		scale = w.Percent / 100
	case w.Stretch: // and no larger than it is
		most := min(1/byWidth, 1/byHeight, 1)
		return all, max(int(float64(w.Width)*most), 1), max(int(float64(w.Height)*most), 1)
	case w.Width == 0 || w.Height == 0:
		scale = max(byWidth, byHeight)
	case w.Fill:
		scale = min(max(byWidth, byHeight), 1)
		x, y = min(x, float64(w.Width)/scale), min(y, float64(w.Height)/scale)
	}
	scale = min(scale, 1)
	round := func(side float64) int { return max(int(math.Round(side*scale)), 1) }
	width, height = round(x), round(y)
	dx, dy := max(int(x), width), max(int(y), height)
	left, top := all.Min.X+(all.Dx()-dx)/2, all.Min.Y+(all.Dy()-dy)/2
	return image.Rect(left, top, left+dx, top+dy), width, height
}
