// Checks an evidence bundle in the browser, with no library. The same rules as BundleVerification of the offline verifier.
// The text of this file is put into the page of each bundle; the console imports it as a module.

const FORMAT = 'qingjian-evidence-bundle/1'
const PAGE = '核验.html'
const FIXED = ['manifest.json', 'keys', 'checkpoint', PAGE]
const MOST_SMALL = 16 * 1024 * 1024
const DESCRIPTION = '说明.json'
const INDEX = '目录.html'
const HANDOUT = '{"format":"qingjian-handout/1",'
// WebCrypto hashes a content in one piece only; larger files pass through Sha256 below, so that memory does not grow with them.
const MOST_AT_ONCE = 8 * 1024 * 1024
const SIDE_BY_SIDE = 16
const PIECE = 2 * 1024 * 1024
const PIECES_KEPT = 8

class Unreadable extends Error {}

/** Checks a bundle. `trusted` holds published keys (`name+id+base64`), one a string; when empty the keys inside are taken. */
export async function checkBundle(blob, trusted = []) {
  const report = {
    verdict: 'intact', keysFromWithin: trusted.length === 0, keys: [], checkpoint: null, object: null, repacked: false, leftovers: [],
    description: null, items: [], entries: [], faults: [],
  }
  try {
    await check(blob, trusted, report)
  } catch (e) {
    if (!(e instanceof Unreadable)) throw e
    report.faults.push({ code: 'Unreadable', file: '', found: e.message })
  }
  if (report.faults.length > 0) report.verdict = report.faults.every(f => f.code === 'Unreadable') ? 'unreadable' : 'tampered'
  return report
}

async function check(blob, trusted, report) {
  const members = named(await readDirectory(blob), report)
  const zip = { blob, read: readAhead(blob) }
  const small = async name => {
    const member = members.get(name)
    if (!member) return null
    if (member.size > MOST_SMALL) throw new Unreadable(name)
    return content(zip, member)
  }
  const manifest = parseManifest(await small('manifest.json'))
  report.object = manifest.object

  const keysInside = await small('keys')
  if (!keysInside) report.faults.push({ code: 'FileMissing', file: 'keys' })
  const inside = keysInside ? text(keysInside).split('\n').filter(Boolean) : []
  const keys = await readKeys(inside, 'keys', report)
  const known = trusted.length > 0 ? await readKeys(trusted, '', report) : keys
  report.keys = known.map(k => ({ name: k.name, id: k.id }))

  const note = await small('checkpoint')
  const refusal = note ? await openCheckpoint(note, known, report) : 'NoSignatures'
  if (refusal) report.faults.push({ code: 'CheckpointRefused', file: 'checkpoint', found: refusal })

  // A renamed key opens no checkpoint. That names its log twice, so it still shows which of the two was changed.
  const said = note ? new TextDecoder().decode(note) : ''
  const [claimed] = said.split('\n', 1)
  const origin = report.checkpoint?.origin ?? (said.includes(`\n— ${claimed} `) ? claimed : null)
  for (const line of inside) {
    const name = line.slice(0, Math.max(0, line.indexOf('+')))
    if (origin && name !== origin && !name.startsWith(origin + '/')) report.faults.push({ code: 'KeyWrong', file: 'keys', expected: origin, found: name })
  }

  const listed = new Set(FIXED)
  for (const item of manifest.entries) listed.add(item.entry).add(item.content)
  const digests = new Map() // a film that three entries speak of is read once
  const digest = (path, salt = '') => {
    const key = `${salt}/${path}`
    if (!digests.has(key)) digests.set(key, members.has(path) ? digestOf(zip, members.get(path), unhex(salt)) : null)
    return digests.get(key)
  }
  const remembered = { digest, ...proofSteps() }
  for (let at = 0; at < manifest.entries.length; at += SIDE_BY_SIDE) {
    const some = manifest.entries.slice(at, at + SIDE_BY_SIDE).map(async item => {
      const faults = []
      return { faults, entry: await checkEntry(item, await small(item.entry), remembered, report.checkpoint, faults) }
    })
    for (const { entry, faults } of await Promise.all(some)) {
      report.entries.push(entry)
      report.faults.push(...faults)
    }
  }
  if (!report.entries.some(e => e.fields?.obj === manifest.object)) report.faults.push({ code: 'FileUnproven', file: 'manifest.json', expected: manifest.object })
  for (const name of members.keys()) if (!listed.has(name)) report.faults.push({ code: 'FileUnproven', file: name })

  const handout = await newestHandout(report, small)
  if (handout) await checkHandout(handout, small, digest, report)
  else if (report.faults.length === 0 && members.has(DESCRIPTION)) report.faults.push({ code: 'FileUnproven', subject: report.object, file: DESCRIPTION })
  report.items = itemsOf(report)
}

// Uploaded files enter without a salt, so none can pass for the record of a handing-out.
async function newestHandout(report, small) {
  const records = report.entries.filter(e => e.proven && e.content === 'same' && e.fields.salt && e.fields.size <= 4096 && e.fields.obj === report.object)
  for (const entry of records.sort((a, b) => b.index - a.index)) {
    const written = text(await small(entry.contentFile))
    if (written.startsWith(HANDOUT)) return JSON.parse(written)
  }
  return null
}

async function checkHandout(handout, small, digest, report) {
  for (const [file, expected] of Object.entries(handout.members)) {
    const found = await digest(file) ?? undefined
    if (found === expected && file === DESCRIPTION) report.description = JSON.parse(text(await small(file)))
    else if (found !== expected && report.faults.every(f => f.file !== file))
      report.faults.push({ code: found ? 'FileChanged' : 'FileMissing', subject: report.object, file, expected, found })
  }
  const listed = new Set(report.entries.map(e => `${e.index}/${e.contentFile}`))
  for (const step of report.description?.custody ?? [])
    if (!listed.has(`${step.index}/${step.file}`)) report.faults.push({ code: 'FileMissing', file: step.file ?? `entries/${step.index}.json` })
}

function itemsOf({ description, entries }) {
  const plain = entries.filter(e => e.contentFile && e.contentFile !== DESCRIPTION && e.contentFile !== INDEX && !e.fields?.salt)
  const byFile = grouped(plain.sort((a, b) => a.index - b.index), e => e.contentFile)
  const judged = own => {
    const first = own.find(e => e.proven)
    const state = own.length === 0 ? 'missing' : first ? { same: 'whole' }[first.content] ?? first.content : 'unproven'
    return { state, since: first?.fields.t ?? null }
  }
  if (!description) {
    const bare = e => ({ index: e.index, at: e.fields.t, who: e.fields.actor, what: e.fields.obj })
    return [...byFile].map(([file, own]) =>
      ({ name: file.split('/').pop(), kind: '', file, facts: [], ...judged(own), entered: own.filter(e => e.proven).map(bare), later: [] }))
  }
  const steps = grouped(description.custody.filter(step => !step.ofAll), step => step.file)
  const ofAll = description.custody.filter(step => step.ofAll)
  return description.items.map(({ name, kind, file, facts, sha256 }) => {
    const entered = steps.get(file) ?? []
    // Another entry of the log, with its own content under this name, is not the item.
    const own = (byFile.get(file) ?? []).filter(e => !e.proven || e.fields.sha256 === sha256)
    return { name, kind, file, facts, ...judged(own), entered, later: ofAll.filter(step => step.index > entered[0]?.index) }
  })
}

function grouped(things, keyOf) {
  const groups = new Map()
  for (const thing of things) groups.set(keyOf(thing), [...groups.get(keyOf(thing)) ?? [], thing])
  return groups
}

function parseManifest(bytes) {
  if (!bytes) throw new Unreadable('manifest.json')
  let manifest
  try {
    manifest = JSON.parse(text(bytes))
  } catch {
    throw new Unreadable('manifest.json')
  }
  const isEntry = e => Number.isSafeInteger(e?.index) && typeof e.entry === 'string' && Array.isArray(e.proof)
    && e.proof.every(p => typeof p === 'string') && (e.content === null || e.content === undefined || typeof e.content === 'string')
  if (manifest?.format !== FORMAT || typeof manifest.object !== 'string' || !Array.isArray(manifest.entries) || !manifest.entries.every(isEntry))
    throw new Unreadable('manifest.json')
  return manifest
}

async function checkEntry(item, bytes, { digest, decoded, node }, checkpoint, faults) {
  const fields = bytes && readEntry(bytes)
  const result = { index: item.index, file: item.entry, fields, proven: false, content: 'none', contentFile: item.content ?? null }
  if (!fields) {
    faults.push({ code: bytes ? 'EntryMalformed' : 'FileMissing', file: item.entry })
    return result
  }
  const subject = fields.obj
  const leaf = await sha256(join([0], bytes))
  if (checkpoint) {
    const root = await rootOf(leaf, item.index, checkpoint.size, item.proof.map(decoded), node)
    result.proven = root !== null && same(root, checkpoint.rootBytes)
    if (!result.proven) faults.push({ code: 'ProofWrong', subject, file: item.entry, expected: hex(checkpoint.rootBytes), found: hex(leaf) })
  }
  if (!item.content) return result
  const found = await digest(item.content, fields.salt) ?? undefined
  result.content = found === fields.sha256 ? 'same' : found ? 'changed' : 'missing'
  if (result.content !== 'same') faults.push({ code: found ? 'FileChanged' : 'FileMissing', subject, file: item.content, expected: fields.sha256, found })
  return result
}

async function digestOf(zip, member, salt) {
  if (member.size <= MOST_AT_ONCE) {
    const bytes = await content(zip, member)
    return hex(await sha256(salt.length > 0 ? join(salt, bytes) : bytes))
  }
  const hash = new Sha256()
  hash.add(salt)
  await stream(zip, member, part => hash.add(part))
  return hex(hash.end())
}

// Only the canonical form (RFC 8785) of a version 1 entry is taken; its letters are ASCII, so sorting and JSON.stringify give it.
function readEntry(bytes) {
  try {
    const written = text(bytes)
    const fields = JSON.parse(written)
    const sorted = Object.fromEntries(Object.keys(fields).sort().map(k => [k, fields[k]]))
    const needed = ['type', 'id', 't', 'actor', 'obj', 'sha256'].every(k => typeof fields[k] === 'string')
    return fields.v === 1 && needed && typeof (fields.salt ?? '') === 'string' && JSON.stringify(sorted) === written ? fields : null
  } catch {
    return null
  }
}

// The proofs of one bundle share most of their steps, so each is read and hashed once. Equal hashes are one object here, and known by that.
function proofSteps() {
  const once = (map, key, make) => map.get(key) ?? map.set(key, make()).get(key)
  const texts = new Map(), hashes = new Map(), nodes = new Map()
  const one = hash => hash && once(hashes, hex(hash), () => hash)
  return {
    decoded: written => once(texts, written, () => one(base64(written))),
    node: (left, right) => once(once(nodes, left, () => new Map()), right, () => sha256(join([1], left, right)).then(one)),
  }
}

// RFC 9162 2.1.3.2. Halving by arithmetic: the bit operations of the language end at 32 bits.
async function rootOf(leaf, index, size, proof, node) {
  if (index < 0 || index >= size || proof.some(p => p?.length !== 32)) return null
  let fn = index, sn = size - 1, r = leaf
  const half = () => { fn = Math.floor(fn / 2); sn = Math.floor(sn / 2) }
  for (const p of proof) {
    if (sn === 0) return null
    if (fn % 2 === 1 || fn === sn) {
      r = await node(p, r)
      while (fn % 2 === 0 && fn !== 0) half()
    } else {
      r = await node(r, p)
    }
    half()
  }
  return sn === 0 ? r : null
}

async function readKeys(lines, file, report) {
  const keys = []
  for (const line of lines) {
    const key = await readKey(line.trim())
    if (!key) report.faults.push({ code: 'KeyWrong', file, found: line.slice(0, 80) })
    else if (key.verify) keys.push(key)
  }
  return keys
}

async function readKey(line) {
  const plus = line.indexOf('+')
  const name = line.slice(0, plus), id = line.slice(plus + 1, plus + 9), encoded = base64(line.slice(plus + 10))
  if (plus < 1 || line[plus + 9] !== '+' || !encoded || encoded.length < 2) return null
  const hashed = encoded[0] === 2 ? encoded.slice(1) : join(new TextEncoder().encode(name), [10], encoded)
  if (hex((await sha256(hashed)).slice(0, 4)) !== id) return null
  if (encoded[0] !== 2) return { name, id }   // a type of signature a browser cannot be relied on to check
  try {
    const key = await crypto.subtle.importKey('spki', encoded.slice(1), { name: 'ECDSA', namedCurve: 'P-256' }, false, ['verify'])
    const verify = (signed, signature) => {
      const raw = rawSignature(signature)
      return raw !== null && crypto.subtle.verify({ name: 'ECDSA', hash: 'SHA-256' }, key, raw, signed)
    }
    return { name, id, verify }
  } catch {
    return null
  }
}

// The note has the signature in DER, WebCrypto wants r and s of 32 bytes each.
function rawSignature(der) {
  const number = at => {
    if (der[at] !== 2) return null
    const end = at + 2 + der[at + 1]
    let bytes = der.slice(at + 2, end)
    if (bytes.length === 0 || end > der.length) return null
    while (bytes.length > 32 && bytes[0] === 0) bytes = bytes.slice(1)
    return bytes.length > 32 ? null : { bytes: join(new Uint8Array(32 - bytes.length), bytes), end }
  }
  if (der[0] !== 0x30 || der[1] !== der.length - 2) return null
  const r = number(2)
  const s = r && number(r.end)
  return s && s.end === der.length ? join(r.bytes, s.bytes) : null
}

// C2SP signed-note and tlog-checkpoint; returns the reason of refusal, or null after setting report.checkpoint.
async function openCheckpoint(bytes, known, report) {
  let note
  try {
    note = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes)
  } catch {
    return 'NotText'
  }
  // eslint-disable-next-line no-control-regex
  if (/[\u0000-\u0009\u000b-\u001f]/.test(note)) return 'NotText'
  const gap = note.lastIndexOf('\n\n')
  if (gap < 0 || gap + 2 === note.length || !note.endsWith('\n')) return 'NoSignatures'
  const signed = note.slice(0, gap + 1)
  const good = []
  for (const line of note.slice(gap + 2, -1).split('\n')) {
    const parts = /^— ([^\s+]+) ([A-Za-z0-9+/]+=*)$/.exec(line)
    const signature = parts && base64(parts[2])
    if (!signature || signature.length < 5) return 'MalformedSignature'
    const key = known.find(k => k.name === parts[1] && k.id === hex(signature.slice(0, 4)))
    if (!key) continue
    if (!await key.verify(new TextEncoder().encode(signed), signature.slice(4))) return 'BadSignature'
    good.push(key)
  }
  if (good.length === 0) return 'NoKnownKey'
  const lines = /^([^\s+]+)\n(0|[1-9][0-9]{0,15})\n([A-Za-z0-9+/]{43}=)\n$/.exec(signed)
  const root = lines && base64(lines[3])
  if (!root || root.length !== 32 || !Number.isSafeInteger(Number(lines[2]))) return 'MalformedCheckpoint'
  if (!good.some(k => k.name === lines[1])) return 'OtherOrigin'
  report.checkpoint = { origin: lines[1], size: Number(lines[2]), root: hex(root), rootBytes: root }
  return null
}

// The members by the names they were given, also after somebody unpacked the bundle and packed it again: that adds folders, puts all into a folder of
// the bundle's name, compresses, and writes Chinese names in GB 18030.
function named(directory, report) {
  const files = directory.filter(member => !(member.name.endsWith('/') && member.size === 0))
  const manifests = files.map(member => member.name).filter(name => name === 'manifest.json' || name.endsWith('/manifest.json'))
  const outer = (manifests.sort((a, b) => a.length - b.length)[0] ?? '').slice(0, -'manifest.json'.length)
  report.repacked = outer !== '' || files.length < directory.length || files.some(member => member.method !== 0)
  const members = new Map()
  for (const member of files) {
    const name = member.name.startsWith(outer) ? member.name.slice(outer.length) : member.name
    if (name.startsWith('__MACOSX/') || /(^|\/)(\.DS_Store|Thumbs\.db|desktop\.ini)$/.test(name)) report.leftovers.push(name)
    else if (members.has(name)) report.faults.push({ code: 'FileUnproven', file: name })
    else members.set(name, member)
  }
  return members
}

const utf8 = new TextDecoder('utf-8', { fatal: true }), gb18030 = new TextDecoder('gb18030')

function nameOf(bytes) {
  let name
  try {
    name = utf8.decode(bytes)
  } catch {
    name = gb18030.decode(bytes)
  }
  return name.replaceAll('\\', '/')
}

// The central directory of a zip, zip64 included.
async function readDirectory(blob) {
  const head = hex(new Uint8Array(await blob.slice(0, 4).arrayBuffer()))
  if (head === '52617221' || head === '377abcaf') throw new Unreadable('other-archive')
  const tailStart = Math.max(0, blob.size - 65557)
  const tail = new DataView(await blob.slice(tailStart).arrayBuffer())
  let end = tail.byteLength - 22
  while (end >= 0 && tail.getUint32(end, true) !== 0x06054b50) end--
  if (end < 0) throw new Unreadable('zip')
  let count = tail.getUint16(end + 10, true), size = tail.getUint32(end + 12, true), start = tail.getUint32(end + 16, true)
  if (end >= 20 && tail.getUint32(end - 20, true) === 0x07064b50) {
    const at = Number(tail.getBigUint64(end - 12, true))
    const wide = new DataView(await blob.slice(at, at + 56).arrayBuffer())
    if (wide.byteLength < 56 || wide.getUint32(0, true) !== 0x06064b50) throw new Unreadable('zip64')
    count = Number(wide.getBigUint64(32, true))
    size = Number(wide.getBigUint64(40, true))
    start = Number(wide.getBigUint64(48, true))
  }
  if (start + size > blob.size) throw new Unreadable('zip')
  const directory = new DataView(await blob.slice(start, start + size).arrayBuffer())
  const members = []
  for (let at = 0, i = 0; i < count; i++) {
    if (at + 46 > directory.byteLength || directory.getUint32(at, true) !== 0x02014b50) throw new Unreadable('zip')
    const member = { method: directory.getUint16(at + 10, true), packed: directory.getUint32(at + 20, true), size: directory.getUint32(at + 24, true), offset: directory.getUint32(at + 42, true) }
    const nameLength = directory.getUint16(at + 28, true), extraLength = directory.getUint16(at + 30, true)
    const next = at + 46 + nameLength + extraLength + directory.getUint16(at + 32, true)
    if (next > directory.byteLength) throw new Unreadable('zip')
    member.name = nameOf(new Uint8Array(directory.buffer, at + 46, nameLength))
    widen(member, directory, at + 46 + nameLength, extraLength)
    if (directory.getUint16(at + 8, true) & 1) throw new Unreadable('password')
    if (member.method === 0 ? member.packed !== member.size : member.method !== 8) throw new Unreadable(member.name)
    members.push(member)
    at = next
  }
  return members
}

function widen(member, directory, at, length) {
  for (const end = at + length; at + 4 <= end; at += 4 + directory.getUint16(at + 2, true)) {
    if (directory.getUint16(at, true) !== 1) continue
    let field = at + 4
    for (const name of ['size', 'packed', 'offset']) {
      if (member[name] !== 0xffffffff) continue
      if (field + 8 > end) throw new Unreadable('zip64')
      member[name] = Number(directory.getBigUint64(field, true))
      field += 8
    }
  }
}

// Each read of a file is a round trip to another process of the browser, and members lie in the order in which they are asked for: so it reads ahead.
function readAhead(blob) {
  const pieces = new Map()
  const piece = number => {
    if (!pieces.has(number)) pieces.set(number, blob.slice(number * PIECE, (number + 1) * PIECE).arrayBuffer())
    if (pieces.size > PIECES_KEPT) pieces.delete(pieces.keys().next().value)
    return pieces.get(number)
  }
  return async (start, length) => {
    if (start + length > blob.size) throw new Unreadable('zip')
    const parts = []
    for (let at = start; at < start + length; at += parts[parts.length - 1].length)
      parts.push(new Uint8Array(await piece(Math.floor(at / PIECE))).subarray(at % PIECE, at % PIECE + start + length - at))
    return parts.length === 1 ? parts[0] : join(...parts)
  }
}

async function startOf(zip, member) {
  const head = new DataView((await zip.read(member.offset, 30)).slice().buffer)
  if (head.getUint32(0, true) !== 0x04034b50) throw new Unreadable('zip')
  return member.offset + 30 + head.getUint16(26, true) + head.getUint16(28, true)
}

async function content(zip, member) {
  if (member.method === 0) return zip.read(await startOf(zip, member), member.size)
  const bytes = new Uint8Array(member.size)
  await stream(zip, member, (part, at) => bytes.set(part, at))
  return bytes
}

async function stream(zip, member, take) {
  const start = await startOf(zip, member)
  if (member.method !== 0) return unpack(zip.blob.slice(start, start + member.packed), member, take)
  for (let at = 0; at < member.size; at += MOST_AT_ONCE)
    take(new Uint8Array(await zip.blob.slice(start + at, start + Math.min(at + MOST_AT_ONCE, member.size)).arrayBuffer()), at)
}

// No more is taken than the directory says: a small member may unpack to any size.
async function unpack(packed, member, take) {
  if (typeof DecompressionStream === 'undefined') throw new Unreadable('old-browser')
  let at = 0
  try {
    const reader = packed.stream().pipeThrough(new DecompressionStream('deflate-raw')).getReader()
    for (let part = await reader.read(); !part.done && at <= member.size; part = await reader.read()) {
      take(part.value, at)
      at += part.value.length
    }
  } catch {
    throw new Unreadable(member.name)
  }
  if (at !== member.size) throw new Unreadable(member.name)
}

// FIPS 180-4. Its constants are the first 32 bits of the fractions of the square and cube roots of the first primes.
const PRIMES = Array.from({ length: 310 }, (_, i) => i + 2).filter((n, _, all) => all.every(d => d * d > n || n % d !== 0))
const fraction = root => (root % 1) * 2 ** 32
const ROUNDS = Int32Array.from(PRIMES, prime => fraction(Math.cbrt(prime)))
const FIRST_STATE = Int32Array.from(PRIMES.slice(0, 8), prime => fraction(Math.sqrt(prime)))
const words = new Int32Array(64)

class Sha256 {
  state = FIRST_STATE.slice()
  rest = new Uint8Array(0)
  length = 0

  add(bytes) {
    this.length += bytes.length
    const all = this.rest.length > 0 ? join(this.rest, bytes) : bytes
    const view = new DataView(all.buffer, all.byteOffset, all.length)
    let at = 0
    for (; at + 64 <= all.length; at += 64) this.block(view, at)
    this.rest = all.slice(at)
  }

  end() {
    const padding = new DataView(new ArrayBuffer(((119 - this.rest.length) % 64) + 9))
    padding.setUint8(0, 0x80)
    padding.setBigUint64(padding.byteLength - 8, BigInt(this.length) * BigInt(8))
    this.add(new Uint8Array(padding.buffer))
    const digest = new Uint8Array(32)
    for (let i = 0; i < 32; i++) digest[i] = this.state[i >> 2] >>> 24 - 8 * (i & 3)
    return digest
  }

  block(view, at) {
    const { state } = this
    for (let i = 0; i < 16; i++) words[i] = view.getInt32(at + 4 * i)
    for (let i = 16; i < 64; i++) {
      const x = words[i - 15], y = words[i - 2]
      const early = (x >>> 7 | x << 25) ^ (x >>> 18 | x << 14) ^ x >>> 3, late = (y >>> 17 | y << 15) ^ (y >>> 19 | y << 13) ^ y >>> 10
      words[i] = (words[i - 16] + early | 0) + (words[i - 7] + late | 0)
    }
    let a = state[0], b = state[1], c = state[2], d = state[3], e = state[4], f = state[5], g = state[6], h = state[7]
    for (let i = 0; i < 64; i++) {
      const one = (h + ((e >>> 6 | e << 26) ^ (e >>> 11 | e << 21) ^ (e >>> 25 | e << 7)) | 0) + ((e & f ^ ~e & g) + ROUNDS[i] | 0) + words[i] | 0
      const two = ((a >>> 2 | a << 30) ^ (a >>> 13 | a << 19) ^ (a >>> 22 | a << 10)) + (a & b ^ a & c ^ b & c) | 0
      h = g; g = f; f = e; e = d + one | 0; d = c; c = b; b = a; a = one + two | 0
    }
    state[0] += a; state[1] += b; state[2] += c; state[3] += d; state[4] += e; state[5] += f; state[6] += g; state[7] += h
  }
}

async function sha256(bytes) {
  return new Uint8Array(await crypto.subtle.digest('SHA-256', bytes))
}

function base64(written) {
  try {
    const raw = atob(written)
    return btoa(raw) === written ? Uint8Array.from(raw, c => c.charCodeAt(0)) : null
  } catch {
    return null
  }
}

function join(...parts) {
  const all = new Uint8Array(parts.reduce((n, p) => n + p.length, 0))
  let at = 0
  for (const part of parts) {
    all.set(part, at)
    at += part.length
  }
  return all
}

function text(bytes) {
  return new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes)
}

function hex(bytes) {
  return Array.from(bytes, b => b.toString(16).padStart(2, '0')).join('')
}

function unhex(written) {
  return Uint8Array.from(written.match(/../g) ?? [], pair => parseInt(pair, 16))
}

function same(a, b) {
  return a.length === b.length && a.every((x, i) => x === b[i])
}
