package main

import (
	"bytes"
	_ "embed" // the picture
	"encoding/binary"
	"fmt"
	"image"
	"image/draw"
	"image/jpeg"
	"math"
	"net/url"
)

//go:embed dev_sample.jpg
var samplePicture []byte

// sampleFile is an attachment, whose content is generated when it is uploaded.
type sampleFile struct {
	name    string
	content func() ([]byte, error)
}

// samplePhoto returns a square crop of the sample picture, with its top left corner at x, y.
func samplePhoto(name string, x, y, size int) sampleFile {
	return sampleFile{name, func() ([]byte, error) {
		whole, err := jpeg.Decode(bytes.NewReader(samplePicture))
		if err != nil {
			return nil, fmt.Errorf("decode the sample picture: %w", err)
		}
		detail := image.NewRGBA(image.Rect(0, 0, size, size))
		draw.Draw(detail, detail.Rect, whole, image.Pt(x, y), draw.Src)
		var out bytes.Buffer
		err = jpeg.Encode(&out, detail, &jpeg.Options{Quality: 90})
		return out.Bytes(), err
	}}
}

// sampleTune returns a WAV file of "Twinkle, twinkle, little star", whistled.
func sampleTune() ([]byte, error) {
	const rate, beat = 8000, 3000 // audio samples per second, and per note
	var samples []int16
	for _, hertz := range []float64{523, 523, 784, 784, 880, 880, 784, 0, 698, 698, 659, 659, 587, 587, 523, 0} {
		for i := range beat {
			volume := 6000 * math.Sin(math.Pi*float64(i)/beat)
			samples = append(samples, int16(volume*math.Sin(2*math.Pi*hertz*float64(i)/rate)))
		}
	}
	size := uint32(2 * len(samples))
	var out bytes.Buffer
	for _, field := range []any{
		[]byte("RIFF"), 36 + size, []byte("WAVEfmt "), uint32(16),
		uint16(1), uint16(1), uint32(rate), uint32(2 * rate), uint16(2), uint16(16), // PCM, mono, 16 bits
		[]byte("data"), size, samples,
	} {
		if err := binary.Write(&out, binary.LittleEndian, field); err != nil {
			return nil, fmt.Errorf("encode the sample tune: %w", err)
		}
	}
	return out.Bytes(), nil
}

// sampleAvatar returns a picture of an emoji, as a URL that needs no server.
func sampleAvatar(emoji string) string {
	return "data:image/svg+xml," + url.PathEscape(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 64 64">`+
		`<text x="32" y="44" font-size="34" text-anchor="middle">`+emoji+`</text></svg>`)
}
