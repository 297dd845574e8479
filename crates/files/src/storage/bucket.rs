//! S3-compatible storage. The bucket stays private: presigned URLs never leave this module.

use std::collections::BTreeMap;
use std::fs::File;
use std::ops::Range;
use std::time::Duration;
use std::{fmt, io};

use base64::prelude::{BASE64_STANDARD, Engine as _};
use deskbell_runtime::settings;
use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use md5::{Digest as _, Md5};
use reqwest::header::{CONTENT_LENGTH, RANGE};
use reqwest::redirect::Policy;
use reqwest::{Body, Client, RequestBuilder};
use rusty_s3::actions::{ListObjectsV2, ListObjectsV2Response};
use rusty_s3::{Credentials, S3Action as _, UrlStyle};
use secrecy::ExposeSecret as _;

use super::bucket_errors::{send, transport_error, with_retries};
use super::{ByteStream, folder};

/// Allows for several minutes of clock skew.
const SIGNATURE_TTL: Duration = Duration::from_secs(15 * 60);
const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
/// Applies to each write, delete, and chunk read.
const TIMEOUT: Duration = Duration::from_secs(60);
/// A streamed write gets extra time at this rate (2 Mbit/s).
const BYTES_PER_SECOND_MIN: u64 = 250_000;

/// Up to a million objects.
const LIST_PAGES_MAX: usize = 1_000;
const LIST_PAGE_BYTES_MAX: usize = 4_000_000;

const S3_NAMESPACE: &str = "http://s3.amazonaws.com/doc/2006-03-01/";
const GOOGLE_NAMESPACE: &str = "http://doc.s3.amazonaws.com/2006-03-01";

/// The direct children of a folder, by their names within it.
#[derive(Debug, Default)]
pub struct Listing {
    pub sizes: BTreeMap<String, u64>,
    pub folders: Vec<String>,
}

#[derive(Debug)]
pub(super) struct Bucket {
    http: Client,
    /// Has no read timeout, which would also limit the time to send the body.
    streaming_http: Client,
    bucket: rusty_s3::Bucket,
    credentials: Credentials,
    prefix: String,
}

impl Bucket {
    pub(super) fn open(settings: settings::Bucket) -> anyhow::Result<Self> {
        let settings::Bucket { endpoint, region, name, prefix, access_key, secret_key } = settings;
        let http = || Client::builder().connect_timeout(CONNECT_TIMEOUT).no_proxy().redirect(Policy::none());
        Ok(Self {
            http: http().read_timeout(TIMEOUT).build()?,
            streaming_http: http().build()?,
            bucket: rusty_s3::Bucket::new(endpoint, UrlStyle::Path, name, region)?,
            credentials: Credentials::new(access_key, secret_key.expose_secret()),
            prefix,
        })
    }

    pub(super) async fn write(&self, name: &str, bytes: Vec<u8>) -> io::Result<()> {
        let request = self.put(&self.http, name, Md5::new_with_prefix(&bytes));
        send(request.body(bytes).timeout(TIMEOUT)).await.map(drop)
    }

    /// A bucket with Object Lock requires the checksum.
    fn put(&self, http: &Client, name: &str, checksum: Md5) -> RequestBuilder {
        let key = self.key(name);
        let checksum = BASE64_STANDARD.encode(checksum.finalize());
        let mut action = self.bucket.put_object(Some(&self.credentials), &key);
        action.headers_mut().insert("content-md5", checksum.clone());
        http.put(action.sign(SIGNATURE_TTL)).header("content-md5", checksum)
    }

    pub(super) async fn write_file(&self, name: &str, file: File, length: u64) -> io::Result<()> {
        let mut checksum = Md5::new();
        let mut chunks = folder::stream(file.try_clone()?, 0..length);
        while let Some(chunk) = chunks.try_next().await? {
            checksum.update(chunk);
        }
        let body = Body::wrap_stream(folder::stream(file, 0..length));
        // S3 rejects chunked encoding.
        let request =
            self.put(&self.streaming_http, name, checksum).header(CONTENT_LENGTH, length).body(body);
        send(request.timeout(TIMEOUT + Duration::from_secs(length / BYTES_PER_SECOND_MIN))).await.map(drop)
    }

    pub(super) async fn read(&self, name: &str, range: Range<u64>) -> io::Result<ByteStream> {
        let url = self.bucket.get_object(Some(&self.credentials), &self.key(name)).sign(SIGNATURE_TTL);
        let request = self.http.get(url).header(RANGE, format!("bytes={}-{}", range.start, range.end - 1));
        let chunks = stream::try_unfold(send(request).await?, async |mut response| {
            Ok(response.chunk().await.map_err(transport_error)?.map(|chunk| (chunk, response)))
        });
        Ok(chunks.boxed())
    }

    pub(super) async fn delete(&self, name: &str) -> io::Result<()> {
        let url = self.bucket.delete_object(Some(&self.credentials), &self.key(name)).sign(SIGNATURE_TTL);
        send(self.http.delete(url).timeout(TIMEOUT)).await.map(drop)
    }

    pub(super) async fn list(&self, folder: &str) -> io::Result<Listing> {
        let prefix = self.key(folder);
        let child = |key: &str| {
            let name = key.strip_prefix(&prefix)?.trim_end_matches('/');
            (!name.is_empty()).then(|| name.to_owned())
        };

        let mut listing = Listing::default();
        let mut token = None;
        for _ in 0..LIST_PAGES_MAX {
            let page = with_retries(|| self.list_page(&prefix, token.clone())).await?;
            listing.folders.extend(page.common_prefixes.iter().filter_map(|folder| child(&folder.prefix)));
            listing
                .sizes
                .extend(page.contents.iter().filter_map(|object| child(&object.key).zip(object.size)));

            token = page.next_continuation_token.filter(|token| !token.is_empty());
            if token.is_none() {
                return Ok(listing);
            }
        }

        Err(io::Error::other("the bucket has too many objects to list"))
    }

    async fn list_page(&self, prefix: &str, token: Option<String>) -> io::Result<ListObjectsV2Response> {
        let mut action = self.bucket.list_objects_v2(Some(&self.credentials));
        action.with_prefix(prefix);
        action.with_delimiter("/");
        if let Some(token) = token {
            action.with_continuation_token(token);
        }
        let mut response = send(self.http.get(action.sign(SIGNATURE_TTL)).timeout(TIMEOUT)).await?;
        let mut body = Vec::new();
        while body.len() < LIST_PAGE_BYTES_MAX
            && let Some(chunk) = response.chunk().await.map_err(transport_error)?
        {
            body.extend(chunk);
        }
        parse_listing(&String::from_utf8_lossy(&body))
    }

    fn key(&self, name: &str) -> String {
        format!("{}{name}", self.prefix)
    }
}

impl fmt::Display for Bucket {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "s3://{}/{}", self.bucket.name(), self.prefix)
    }
}

fn parse_listing(xml: &str) -> io::Result<ListObjectsV2Response> {
    ListObjectsV2::parse_response(&xml.replacen(GOOGLE_NAMESPACE, S3_NAMESPACE, 1))
        .map_err(|error| io::Error::other(format!("the storage server returned an invalid listing: {error}")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_a_listing_from_google() {
        let xml = "<?xml version='1.0' encoding='UTF-8'?><ListBucketResult xmlns='http://doc.s3.amazonaws.com/2006-03-01'>\
            <Name>backups</Name><Prefix></Prefix><IsTruncated>false</IsTruncated>\
            <Contents><Key>a.gz</Key><Generation>7</Generation><Size>12</Size></Contents></ListBucketResult>";
        assert_eq!(parse_listing(xml).unwrap().contents[0].size, Some(12));
    }
}
