import CZlib
import NIOCore

/// The header blocks of one SPDY connection. Those of each direction form one zlib stream.
final class SPDYHeaders {
  /// zlib needs it to stay at one address.
  private let stream: UnsafeMutablePointer<z_stream> = .allocate(capacity: 1)
  private var hasWritten: Bool = false

  private static let blockLimit: Int = 4_096

  init() {
    stream.initialize(to: z_stream())
    inflateInit_(stream, ZLIB_VERSION, Int32(MemoryLayout<z_stream>.size))
  }

  deinit {
    inflateEnd(stream)
    stream.deallocate()
  }

  /// Nil if the block is damaged or too large.
  func read(_ compressed: [UInt8]) -> [String: String]? {
    var input = compressed
    var output = [UInt8](repeating: 0, count: Self.blockLimit)
    let status = input.withUnsafeMutableBufferPointer { input in
      output.withUnsafeMutableBufferPointer { output in
        (stream.pointee.next_in, stream.pointee.avail_in) = (input.baseAddress, uInt(input.count))
        stream.pointee.next_out = output.baseAddress
        stream.pointee.avail_out = uInt(output.count)
        let status = inflate(stream, Z_SYNC_FLUSH)
        guard status == Z_NEED_DICT else { return status }
        inflateSetDictionary(stream, Self.dictionary, uInt(Self.dictionary.count))
        return inflate(stream, Z_SYNC_FLUSH)
      }
    }
    guard status == Z_OK, stream.pointee.avail_out > 0 else { return nil }
    var block = ByteBuffer(bytes: output.dropLast(Int(stream.pointee.avail_out)).dropFirst(4))
    var fields: [String: String] = [:]
    while let name = block.readLengthPrefixedSlice(as: UInt32.self),
      let value = block.readLengthPrefixedSlice(as: UInt32.self)
    {
      fields[String(buffer: name).lowercased()] = String(buffer: value)
    }
    return fields
  }

  /// A count of zero headers in a stored deflate block, then the empty block that flushes it.
  func emptyBlock() -> [UInt8] {
    defer { hasWritten = true }
    return (hasWritten ? [] : [0x78, 0x01]) + [
      0, 4, 0, 0xFB, 0xFF, 0, 0, 0, 0, 0, 0, 0, 0xFF, 0xFF,
    ]
  }

  /// The preset dictionary that SPDY/3 defines.
  static let dictionary: [UInt8] = {
    let words = """
      options,head,post,put,delete,trace,accept,accept-charset,accept-encoding,accept-language,a\
      ccept-ranges,age,allow,authorization,cache-control,connection,content-base,content-encodin\
      g,content-language,content-length,content-location,content-md5,content-range,content-type,\
      date,etag,expect,expires,from,host,if-match,if-modified-since,if-none-match,if-range,if-un\
      modified-since,last-modified,location,max-forwards,pragma,proxy-authenticate,proxy-authori\
      zation,range,referer,retry-after,server,te,trailer,transfer-encoding,upgrade,user-agent,va\
      ry,via,warning,www-authenticate,method,get,status,200 OK,version,HTTP/1.1,url,public,set-c\
      ookie,keep-alive,origin
      """
    let text = """
      100101201202205206300302303304305306307402405406407408409410411412413414415416417502504505\
      203 Non-Authoritative Information204 No Content301 Moved Permanently400 Bad Request401 Una\
      uthorized403 Forbidden404 Not Found500 Internal Server Error501 Not Implemented503 Service\
       UnavailableJan Feb Mar Apr May Jun Jul Aug Sept Oct Nov Dec 00:00:00 Mon, Tue, Wed, Thu, \
      Fri, Sat, Sun, GMTchunked,text/html,image/png,image/jpg,image/gif,application/xml,applicat\
      ion/xhtml+xml,text/plain,text/javascript,publicprivatemax-age=gzip,deflate,sdchcharset=utf\
      -8charset=iso-8859-1,utf-,*,enq=0.
      """
    var bytes: [UInt8] = []
    for word in words.split(separator: ",") { bytes += [0, 0, 0, UInt8(word.count)] + word.utf8 }
    return bytes + text.utf8
  }()
}
