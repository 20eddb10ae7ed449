package thumbnail

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"image"
	"math"
)

// maxHuffmanTables bounds the work of reading a JPEG's segments. A photo has about ten.
const maxHuffmanTables = 1024

var errJPEG = errors.New("malformed or unsupported JPEG")

// reducedJPEG decodes a gray or YCbCr JPEG (ITU-T T.81) at some eighths of its size.
//
// image/jpeg decodes only at full size, and needs 7.5 to 15 bytes for each pixel of a progressive
// photo. This decoder keeps only the lowest frequencies of each block of 8×8 samples, so its memory
// follows the size of the thumbnail.
type reducedJPEG struct {
	eighths int

	size        image.Point // at full size
	mcus        image.Point // minimum coded units, which hold some blocks of each component
	progressive bool
	rgb         bool
	components  []component

	quantization    [4][64]uint16 // in zigzag order
	huffman         [2][4]huffmanTable
	huffmanTables   int // how many the file has defined
	restartInterval int // in MCUs; 0: none
}

// component is the luma, or one of the two chromas.
type component struct {
	id, table byte
	sampling  image.Point // blocks in an MCU
	blocks    image.Point // in all MCUs
	visible   image.Point // blocks that are not only padding
	// A block becomes output samples, so that all components have one resolution. It takes the kept frequencies.
	output, kept image.Point

	slots        [64]int8 // by zigzag position: the index among a block's kept coefficients, or -1
	quantization [64]uint16
	coefficients []int16
	nonzero      []uint64 // by block, a bit for each zigzag position; refinement scans cannot be parsed without it
}

func area(p image.Point) int { return p.X * p.Y }

// reducedJPEGCost reports false for a file that this decoder does not read.
func reducedJPEGCost(file []byte, eighths int) (cost, bool) {
	var c cost
	d := &reducedJPEG{eighths: eighths}
	read, err := d.walk(file, func(s *scan) error {
		for _, part := range s.parts {
			c = c.plus(int64(area(part.blocks)), 0, 25)
		}
		return nil
	})
	for _, part := range d.components {
		multiplications := part.output.X * part.kept.Y * (part.kept.X + part.output.Y)
		c = c.plus(int64(area(part.blocks)), int64(2*area(part.kept)+area(part.output)), int64(30+2*multiplications))
		if d.progressive && area(part.kept) > 1 {
			c = c.plus(int64(area(part.blocks)), 8, 0)
		}
	}
	return c.plus(int64(read), 0, 20), err == nil
}

// decodeReducedJPEG needs a file whose reducedJPEGCost is allowed.
func decodeReducedJPEG(ctx context.Context, file []byte, eighths int) (image.Image, error) {
	d := &reducedJPEG{eighths: eighths}
	if _, err := d.walk(file, func(s *scan) error { return s.decode(ctx) }); err != nil {
		return nil, err
	}
	var planes [3][]byte
	for i := range d.components {
		if d.components[i].coefficients == nil {
			return nil, fmt.Errorf("%w: a component has no scan", errJPEG)
		}
		planes[i] = d.components[i].reconstruct()
	}
	bounds, stride := reduce(image.Rectangle{Max: d.size}, eighths), d.components[0].blocks.X*d.components[0].output.X
	if len(d.components) == 1 {
		return &image.Gray{Pix: planes[0], Stride: stride, Rect: bounds}, nil
	}
	return &image.YCbCr{Y: planes[0], Cb: planes[1], Cr: planes[2], YStride: stride, CStride: stride, SubsampleRatio: image.YCbCrSubsampleRatio444, Rect: bounds}, nil
}

// reduce returns the pixels that cover a rectangle at some eighths of its size.
func reduce(r image.Rectangle, eighths int) image.Rectangle {
	return image.Rectangle{r.Min.Mul(eighths).Div(8), r.Max.Mul(eighths).Add(image.Pt(7, 7)).Div(8)}
}

// walk reads the segments, and visits each scan that has something to keep. It returns the length of the image in the file.
func (d *reducedJPEG) walk(file []byte, visit func(*scan) error) (int, error) {
	var s scan
	for rest := file[2:]; ; {
		marker, data, after := nextSegment(rest)
		rest = after
		switch {
		case marker == markerEnd && (len(d.components) == 1 || len(d.components) == 3 && !d.rgb):
			return len(file) - len(rest), nil
		case marker == markerScan && s.readHeader(d, data, rest):
			if s.first > 0 && area(s.parts[0].kept) == 1 {
				continue
			}
			if err := visit(&s); err != nil {
				return 0, err
			}
		case marker == markerEnd, marker == markerScan, !d.readSegment(marker, data):
			return 0, fmt.Errorf("%w: segment %#x", errJPEG, marker)
		}
	}
}

func (d *reducedJPEG) readSegment(marker byte, data []byte) bool {
	switch marker {
	case markerBaseline, markerExtended, markerProgressive:
		d.progressive = marker == markerProgressive
		return d.components == nil && d.readFrame(data)
	case markerTables:
		return d.readHuffmanTables(data)
	case markerQuantization:
		return d.readQuantization(data)
	case markerRestartInterval:
		d.restartInterval = bigEndian(data)
		return len(data) == 2
	case markerAdobe: // transform 0 means that three components are RGB
		d.rgb = len(data) >= 12 && data[11] == 0
	}
	return true
}

// readFrame reads | precision | height, 2 | width, 2 | count | and, for each component,
// | id | sampling factors | table |.
func (d *reducedJPEG) readFrame(data []byte) bool {
	if len(data) != 6+3 && len(data) != 6+3*3 || data[0] != 8 || data[6] == 'R' {
		return false
	}
	d.size = image.Pt(bigEndian(data[3:5]), bigEndian(data[1:3]))
	for b := data[6:]; len(b) > 0; b = b[3:] {
		d.components = append(d.components, component{id: b[0], sampling: image.Pt(int(b[1]>>4), int(b[1]&15)), table: b[2] & 3})
	}
	if len(d.components) == 1 { // the factors of gray are ignored
		d.components[0].sampling = image.Pt(1, 1)
	}
	most := d.components[0].sampling
	for i := range d.components {
		c := &d.components[i]
		if !c.sampling.In(image.Rect(1, 1, 5, 5)) || most.X%c.sampling.X != 0 || most.Y%c.sampling.Y != 0 {
			return false
		}
		d.mcus = cover(d.size, most.Mul(8))
		c.layOut(d, image.Pt(most.X/c.sampling.X, most.Y/c.sampling.Y))
	}
	return true
}

// cover returns how many tiles cover a size.
func cover(size, tile image.Point) image.Point {
	return image.Pt((size.X+tile.X-1)/tile.X, (size.Y+tile.Y-1)/tile.Y)
}

// layOut sizes a component of which each sample stands for some pixels.
func (c *component) layOut(d *reducedJPEG, pixels image.Point) {
	c.blocks, c.visible = image.Pt(d.mcus.X*c.sampling.X, d.mcus.Y*c.sampling.Y), cover(d.size, pixels.Mul(8))
	c.output = pixels.Mul(d.eighths)
	c.kept = image.Pt(min(c.output.X, 8), min(c.output.Y, 8))
	position := 0
	for diagonal := range 15 { // the zigzag order runs along the diagonals, in alternating directions
		for i := max(diagonal-7, 0); i <= min(diagonal, 7); i++ {
			u, v := i, diagonal-i
			if diagonal%2 == 1 {
				u, v = v, u
			}
			if c.slots[position] = -1; u < c.kept.X && v < c.kept.Y {
				c.slots[position] = int8(v*c.kept.X + u)
			}
			position++
		}
	}
}

// readQuantization reads tables: | bytes of a value - 1, id | 64 values |.
func (d *reducedJPEG) readQuantization(data []byte) bool {
	for len(data) > 0 {
		width, id := 1+int(data[0]>>4), data[0]&15
		if width > 2 || id > 3 || len(data) < 1+64*width {
			return false
		}
		for i := range 64 {
			if d.quantization[id][i] = uint16(data[1+i]); width == 2 {
				d.quantization[id][i] = binary.BigEndian.Uint16(data[1+2*i:])
			}
		}
		data = data[1+64*width:]
	}
	return true
}

// readHuffmanTables reads tables: | class, id | counts of codes by length, 16 | symbols |.
func (d *reducedJPEG) readHuffmanTables(data []byte) bool {
	for len(data) > 0 {
		class, id := data[0]>>4, data[0]&15
		if d.huffmanTables++; class > 1 || id > 3 || len(data) < 17 || d.huffmanTables > maxHuffmanTables {
			return false
		}
		var ok bool
		if data, ok = d.huffman[class][id].read(data[1:17], data[17:]); !ok {
			return false
		}
	}
	return true
}

// reconstruct returns the samples. It is the inverse DCT, evaluated at the centers of the output samples.
func (c *component) reconstruct() []byte {
	across, down := cosines(c.output.X), cosines(c.output.Y)
	stride, kept := c.blocks.X*c.output.X, area(c.kept)
	plane := make([]byte, area(c.blocks)*area(c.output))
	var steps, block [64]float32
	for position, slot := range c.slots {
		if slot >= 0 {
			steps[slot] = float32(c.quantization[position])
		}
	}
	for b := range area(c.blocks) {
		for i, coefficient := range c.coefficients[b*kept:][:kept] {
			block[i] = float32(coefficient) * steps[i]
		}
		out := plane[b/c.blocks.X*c.output.Y*stride+b%c.blocks.X*c.output.X:]
		for x := range across {
			var column [8]float32
			for v := range c.kept.Y {
				column[v] = dot(block[v*c.kept.X:][:c.kept.X], &across[x])
			}
			for y := range down {
				out[y*stride+x] = toSample(128 + dot(column[:c.kept.Y], &down[y]))
			}
		}
	}
	return plane
}

// cosines returns, for each of some samples across a block, the weight of each frequency.
func cosines(samples int) [][8]float32 {
	weights := make([][8]float32, samples)
	for x := range weights {
		weights[x][0] = math.Sqrt2 / 4
		for u := 1; u < 8; u++ {
			weights[x][u] = float32(math.Cos(float64((2*x+1)*u)*math.Pi/float64(2*samples)) / 2)
		}
	}
	return weights
}

func dot(values []float32, weights *[8]float32) (sum float32) {
	for i, value := range values {
		sum += value * weights[i&7]
	}
	return sum
}
