// The long campaigns of the phone: power cuts under it, and 500 photos over a line that is cut all the time.
import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { dispatch, openHouse, openWire } from './field/ownHouse.mjs'
import { camera, openPhone } from './field/phone.mjs'
import { arrive, compare } from './field/steps.mjs'
import { until, walk } from './stations.mjs'

const run = (command, ...words) => execFileSync(command, words, { stdio: 'pipe' })
const shown = async phone => Number(/证据 (\d+) 份/.exec(await phone.page.innerText('h1'))[1])

async function onVisit(story, { profileIn = folder => folder, prepare } = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'qingjian-field-'))
  const house = await openHouse(folder)
  const [wire, ask] = [await openWire(house.port), await house.desk('zhidui')]
  const tasks = await dispatch(ask, 1)
  const phone = await openPhone(join(profileIn(folder), 'phone'), wire.base, { prepare })
  try {
    await phone.signIn('zhifa1')
    await phone.choosePin()
    await phone.stocked()
    const evidence = `${await arrive(phone, tasks[0])}/evidence`
    const shoot = await camera(folder, phone.page)
    const arrived = (count, seconds = 1200) => until('the photos', async () =>
      (await ask(`/api/field/tasks/${tasks[0].id}/progress`)).exhibits.filter(one => one.fileId).length >= count, seconds)
    return await story({ folder, wire, phone, evidence, shoot, arrived, compare: hashes => compare(ask, tasks, hashes) })
  } finally {
    await Promise.all([phone.kill(), house.kill(), wire.close()])
    try { run('umount', '--lazy', join(folder, 'disk')) } catch { /* it had none */ }
    rmSync(folder, { recursive: true, maxRetries: 5 })
  }
}

// An ext4 of its own, shut down without writing its journal or anything that waits in memory (EXT4_IOC_SHUTDOWN, NOLOGFLUSH).
const mount = folder => run('mount', '-o', 'loop', join(folder, 'disk.img'), join(folder, 'disk'))
const cutPower = folder => run('perl', '-e', 'open(my $disk, "<", $ARGV[0]) or die $!; my $how = pack("L", 2); ioctl($disk, 0x8004587d, $how) or die $!',
  join(folder, 'disk'))

function ownDisk(folder) {
  mkdirSync(join(folder, 'disk'))
  run('truncate', '--size=1G', join(folder, 'disk.img'))
  run('mkfs.ext4', '-q', join(folder, 'disk.img'))
  mount(folder)
  return join(folder, 'disk')
}

/** Cuts the power while photos are being saved; answers what was called saved and is not there afterwards. */
const powerCuts = (rounds, prepare) => onVisit(async ({ folder, phone, evidence, shoot, arrived, compare }) => {
  const saved = new Map()
  // Without a sign-in nothing is sent: the phone alone has to keep it.
  await phone.page.evaluate(() => fetch('/api/session', { method: 'DELETE', headers: { 'X-Requested-With': 'qingjian' } }))
  await phone.page.goto(new URL(evidence, phone.page.url()).href)
  await phone.unlock()
  run('sync', '--file-system', join(folder, 'disk'))
  for (let round = 0; round < rounds; round++) {
    const [before, photos] = [await shown(phone), Array.from({ length: 8 }, () => shoot.photo(200_000))]
    await phone.give('从相册或文件加入', photos)
    await phone.page.locator('a.exhibit').nth(before + round % 4).waitFor()
    const called = await shown(phone)
    cutPower(folder)
    for (const path of photos.slice(0, called - before)) saved.set(basename(path), shoot.hashes.get(basename(path)))
    await phone.kill()
    await until('the disk', () => { try { return run('umount', join(folder, 'disk')) } catch { return false } }, 30)
    mount(folder)
    await phone.start(evidence)
    await phone.unlock()
    if (await shown(phone) < called) return [`after cut ${round + 1}: ${called} were called saved, ${await shown(phone)} are there`]
  }
  const all = await shown(phone)
  await phone.page.locator('.strip').click()
  await phone.signIn('zhifa1')
  // A photo that is listed and whose bytes are gone never arrives.
  if (!await arrived(all, 60 + 2 * all).then(() => true, () => false)) return [`${all} are listed, and some never arrive`]
  console.log(`     ${rounds} power cuts, ${saved.size} photos called saved`)
  return compare(saved)
}, { profileIn: ownDisk, prepare })

const asBrowsersWrite = phone => phone.page.addInitScript(() => {
  const { transaction } = IDBDatabase.prototype
  IDBDatabase.prototype.transaction = function (stores, mode) { return transaction.call(this, stores, mode) }
})

const needsRoot = cuts => () => process.getuid() === 0 ? cuts() : ['a file system of its own takes root']

// Who names `field` means the short visits.
if (process.env.QINGJIAN_LONG || process.env.QINGJIAN_WALKS?.includes('campaign')) {
  walk('campaign: after 50 power cuts every photo that was called saved opens', needsRoot(() => powerCuts(50)))
  walk('campaign: the same cuts take photos from a phone that writes as browsers do by default',
    needsRoot(async () => (await powerCuts(3, asBrowsersWrite)).length > 0 ? [] : ['nothing was lost: the cuts prove nothing']))
  walk('campaign: 500 photos arrive once and equal over a line that is cut 200 times and more', () => onVisit(async ({ wire, phone, evidence, ...visit }) => {
    wire.cut()
    await phone.page.goto(new URL(evidence, phone.page.url()).href)
    await phone.unlock()
    await phone.give('从相册或文件加入', Array.from({ length: 500 }, () => visit.shoot.photo(100_000)))
    await until('the phone', async () => await shown(phone) === 500, 600)
    Object.assign(wire, { down: false, shaky: 550_000 })
    await visit.arrived(500)
    console.log(`     ${wire.cuts} cuts of the line`)
    return [...await visit.compare(visit.shoot.hashes), ...wire.cuts < 200 ? [`only ${wire.cuts} cuts`] : []]
  }))
}
