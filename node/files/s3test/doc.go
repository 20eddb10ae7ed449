// Package s3test gives tests a server that speaks S3, on loopback.
package s3test
