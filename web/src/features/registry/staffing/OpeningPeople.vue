<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { call, download, get } from '@/api/client'
import { asProblem, type Problem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import PasswordSlips from '@/features/platform/accounts/PasswordSlips.vue'
import ImportMapping from '@/features/registry/imports/ImportMapping.vue'
import { fieldsOf, placeFields, type Reading } from '@/features/registry/imports/sheet'
import RecentImports from '@/features/registry/imports/RecentImports.vue'
import CodeLink from '@/ui/CodeLink.vue'
import LoadState from '@/ui/LoadState.vue'
import { perform, confirmAction, showSuccess } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { monthAndDay, plainText } from '@/ui/format'
import CaseCover from './CaseCover.vue'
import SheetRows from './SheetRows.vue'
import TeamOfFive from './TeamOfFive.vue'
import { gapsOf, has, peopleKind, useSheet, type Part, type Unit } from './sheet'

const sheet = useSheet()
const { load, rows, failed, unsaved } = sheet
// Registering a unit in another tab can resolve faults in these rows.
useLive('people', () => { if (!unsaved.value && !busy.value) void load.reload() })

const pastImports = useLoad(async () => (await get('/api/imports/batches')).filter(one => one.kind === 'people'))
const busy = ref(false)
const problem = shallowRef<Problem>()
const input = ref<HTMLInputElement>()
const file = shallowRef<File>()
const headings = shallowRef<Schemas['ImportColumnsView']>()
const unreadColumns = shallowRef<readonly string[]>([])
const slips = shallowRef<Schemas['PasswordSlip'][]>([])
const isExampleOpen = ref(false)
const showsBefore = ref(false)
// Counts the sheets, so that each new sheet is sorted afresh.
const sheetCount = ref(0)

async function chooseFile(chosen: File | undefined) {
  if (input.value) input.value.value = ''
  if (!chosen || (rows.value.length > 0 && !await confirmAction(`当前名单中的 ${rows.value.length} 行尚未导入，更换名单后不再保留。`, '换一份'))) return
  file.value = chosen
  await readHeadings()
}

async function readHeadings(where?: { head?: number, sheet?: string }) {
  headings.value = await sendFile(body => call('POST', `/api/imports/${peopleKind}/columns`, body), placeFields(where))
  if (headings.value?.fits && !where) await uploadSheet({})
}

async function uploadSheet(fields: Record<string, string>) {
  const checked = await sendFile(body => call('POST', `/api/imports/${peopleKind}`, body), fields)
  if (!checked) return
  busy.value = true
  await sheet.renew()
  busy.value = false
  unreadColumns.value = [...checked.strange, ...checked.left]
  headings.value = undefined
  sheetCount.value++
}

const uploadMapped = (reading: Reading) => uploadSheet(fieldsOf(headings.value!, reading))

async function sendFile<T>(post: (body: FormData) => Promise<T>, fields: Record<string, string>): Promise<T | undefined> {
  busy.value = true
  problem.value = undefined
  const body = new FormData()
  body.append('file', file.value!, file.value!.name)
  for (const [name, value] of Object.entries(fields)) body.append(name, value)
  try { return await post(body) }
  catch (thrown) { problem.value = asProblem(thrown); return undefined }
  finally { busy.value = false }
}

async function importPeople() {
  busy.value = true
  await sheet.save()
  const people = validCount.value
  const importResult = failed.value ? undefined : await perform(() => call('POST', `/api/imports/batches/${load.data.value!.batchId}/take`))
  slips.value = [...importResult?.slips ?? []]
  if (!failed.value) await Promise.all([sheet.renew(), pastImports.reload()])
  busy.value = false
  if (!importResult) return
  unreadColumns.value = []
  sheetCount.value++
  showSuccess(`已导入 ${people} 人`)
}

async function discardSheet() {
  if (await confirmAction(`名单中的 ${rows.value.length} 行尚未导入，放弃后不再保留。已导入的人员不受影响。`, '放弃')) sheet.remove(rows.value)
}

const validCount = computed(() => load.data.value?.sums.good ?? 0)
const faultyCount = computed(() => rows.value.filter(row => has(row, 'fault')).length)
const units = computed(() => load.data.value?.after ?? [])
const staffedUnits = computed(() => units.value.filter(unit => unit.people > 0))

const pickedGapKey = ref('')
const gapKey = (unit: Unit, part: Part) => `${unit.name}|${part.part}`
const gap = computed(() => {
  const all = units.value.flatMap(unit => gapsOf(unit).map(part => ({ unit, part, word: words.CasePart[part.part].word })))
  return all.find(one => gapKey(one.unit, one.part) === pickedGapKey.value) ?? all.find(one => one.unit.people > 0)
})

const verdict = computed(() => {
  const shortUnit = staffedUnits.value.find(unit => unit.missing)
  const expiringUnit = units.value.find(unit => unit.lastDay)
  const ableUnits = units.value.filter(unit => !unit.missing)
  if (units.value.length === 0) return { text: '请先登记机构，再导入人员', tone: 'bad' }
  if (shortUnit) {
    const parts = gapsOf(shortUnit).filter(part => !part.onlyLarge).map(part => words.CasePart[part.part].word)
    if (parts.length === 0) return { text: `${shortUnit.shortName}待局领导批准岗位后能办案`, tone: 'near' }
    return { text: `${shortUnit.shortName}的${parts.slice(0, 2).join('、')}${parts.length > 2 ? '等环节' : ''}尚缺人员`, tone: 'bad' }
  }
  if (ableUnits.length === 0) return { text: '暂无能办案的人员', tone: 'bad' }
  if (expiringUnit) return { text: `${expiringUnit.shortName}只能办案到 ${monthAndDay(expiringUnit.lastDay!)}`, tone: 'near' }
  const ableNames = `${ableUnits.slice(0, 2).map(unit => unit.shortName).join('、')}${ableUnits.length > 2 ? '等' : ''}`
  const who = ableUnits.length > 1 && ableUnits.length === units.value.length ? '各单位均' : ableNames
  const largeCaseGaps = [...new Set(ableUnits.flatMap(gapsOf).map(part => words.CasePart[part.part].word))]
  return largeCaseGaps.length ? { text: `${who}能办一般案件；较大案件的${largeCaseGaps.join('、')}尚缺人员`, tone: 'near' } : { text: `${who}能办案`, tone: 'good' }
})

function assignPost(who: Part['candidates'][number], post: string) {
  const row = rows.value.find(one => one.cells[sheet.at('姓名')]?.replace(/\s/g, '') === who.name.replace(/\s/g, '') && !has(one, 'fault'))
  if (!row) return sheet.add({ 姓名: who.name, 单位: who.unit, 岗位: post })
  // Posts that were derived from the job title would be lost once the post cell is filled.
  const currentPosts = row.cells[sheet.at('岗位')] || (row.remarks.some(one => one.column === '岗位') ? row.cells[sheet.at('职务')] : '')
  sheet.set(row, '岗位', [currentPosts, post].filter(Boolean).join('、'))
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div class="in-column">
        <header class="top">
          <h1 class="grow"><template v-if="validCount">导入以上 {{ validCount }} 人后，</template><span :class="verdict.tone">{{ plainText(verdict.text) }}</span></h1>
          <span v-if="rows.length && data.fileName" class="hint">{{ plainText(data.fileName) }} · 尚未写入</span>
          <input ref="input" type="file" accept=".xlsx,.xls,.docx,.csv,.txt,.htm,.html,.xml" class="only-read" tabindex="-1" aria-hidden="true"
            @change="chooseFile(($event.target as HTMLInputElement).files?.[0])">
          <el-button :type="rows.length ? 'default' : 'primary'" :disabled="busy" @click="input?.click()">{{ rows.length ? '换一份' : '上传人员名单' }}</el-button>
          <el-button @click="perform(() => download(`/api/imports/${peopleKind}/template`))">下载空表</el-button>
        </header>
        <p v-if="problem" class="box-refused fault" role="alert"><b>{{ problem.title }}</b> <CodeLink :code="problem.code" /></p>
        <p v-if="failed" class="box-refused fault" role="alert">
          <b>本次修改尚未保存：{{ failed.title }}</b> <button type="button" class="as-link" @click="sheet.save()">重试</button>
        </p>
        <div v-if="headings && (!headings.fits || !busy)" class="card">
          <ImportMapping :view="headings" :busy="busy" :known="{}" @confirm="uploadMapped" @look="readHeadings" @cancel="headings = undefined" />
        </div>
        <template v-else>
          <div class="pair" :class="{ alone: !gap }">
            <section class="card flat" aria-label="办案各环节人员配备">
              <header class="head">
                <h2>办案各环节人员配备</h2>
                <span class="hint grow">{{ validCount && !showsBefore ? '粗体为本次导入的人员，灰色为已有人员' : '按当前人员、执法证和岗位' }}</span>
                <el-checkbox v-if="validCount" v-model="showsBefore">查看导入前</el-checkbox>
                <button type="button" class="as-link" @click="isExampleOpen = true">五人分工示例 ›</button>
              </header>
              <p v-if="!units.length" class="foot">暂无生态环境局或分局。名单中的每位人员均须属于一个机构。<RouterLink to="/opening/agency">登记机构 ›</RouterLink></p>
              <div v-else class="frame"><CaseCover :units="validCount && showsBefore ? data.before : units"
                @gap="(unit, part) => pickedGapKey = gapKey(unit, part)" /></div>
              <p v-for="lack in staffedUnits.length ? data.unstaffed : []" :key="lack" class="foot near">{{ lack }}</p>
              <p v-if="data.loose" class="foot near">
                {{ data.loose }} 个账号未关联人员档案，无法收到派发给本人的任务。将本人加入名单即可关联，或<RouterLink to="/accounts?state=loose">逐个关联 ›</RouterLink>
              </p>
            </section>
            <aside v-if="gap" class="card flat gap" aria-label="补上缺的人">
              <h2 class="head">{{ plainText(gap.unit.shortName) }}的{{ gap.word }}的人选</h2>
              <button v-for="who in gap.part.candidates" :key="who.name" type="button" class="way plain-button" @click="assignPost(who, gap.part.post)">
                由{{ plainText(who.name) }}担任<small>为此人添加“{{ gap.part.post }}”岗位</small>
              </button>
              <button v-if="gap.part.part === 'discussion'" type="button" class="way plain-button"
                @click="sheet.add({ 单位: gap.unit.shortName, 职务: '副局长', 岗位: '不开账号' })">
                将副局长加入名单<small>只需填写姓名，无需开通账号；一般案件不涉及</small>
              </button>
              <button v-else type="button" class="way plain-button" @click="sheet.add({ 单位: gap.unit.shortName, 岗位: gap.part.post })">
                为{{ plainText(gap.unit.shortName) }}增加 1 人
                <small v-if="gap.part.part === 'legalReview'">初次从事的人员须有法律职业资格（行政处罚法第五十八条）</small>
                <small v-else-if="gap.part.part === 'investigation'">须有有效的执法证（行政处罚法第四十二条）</small>
              </button>
              <button v-if="units[0] && units[0].division !== gap.unit.division && gap.unit.division.startsWith(units[0].division.replace(/(00)+$/, ''))"
                type="button" class="way plain-button" @click="sheet.add({ 单位: units[0].shortName, 岗位: gap.part.post })">
                由{{ plainText(units[0].shortName) }}的人担任<small>在名单中增加一行；此人将收到下属各单位的案件</small>
              </button>
              <p class="foot hint">暂不选择也可导入，该项将保留在<RouterLink to="/opening">开通向导</RouterLink>中。</p>
            </aside>
          </div>
          <div v-if="rows.length" class="pair">
            <section class="card flat" aria-label="名单">
              <SheetRows :key="sheetCount" :view="data" :sheet="sheet" />
              <p v-if="unreadColumns.length" class="foot hint">未读取：{{ unreadColumns.map(plainText).join('、') }}。</p>
            </section>
            <aside class="card flat sums" aria-label="导入时一并办理">
              <h2 class="head">导入时一并办理</h2>
              <dl>
                <div><dt>人员档案<small>新建 {{ data.sums.newPeople }} 份，并入 {{ validCount - data.sums.newPeople }} 份</small></dt><dd>{{ validCount }}</dd></div>
                <div>
                  <dt>执法证<small v-if="data.sums.undated">{{ data.sums.undated }} 本未填写起始日，自今日起算</small></dt><dd>{{ data.sums.certificates }}</dd>
                </div>
                <div>
                  <dt>新账号<small>授予 {{ data.sums.posts }} 个岗位{{ data.sums.keptAccounts ? `；另有 ${data.sums.keptAccounts} 人沿用原账号` : '' }}</small></dt>
                  <dd>{{ data.sums.newAccounts }}</dd>
                </div>
              </dl>
              <div class="end">
                <p v-if="faultyCount" class="bad">{{ faultyCount }} 行需更正，本次不导入，将保留在此处。</p>
                <p v-if="data.sums.newAccounts" class="hint">随后打印初始密码条，每人一张。密码仅显示一次，首次登录必须修改。</p>
                <el-button type="primary" size="large" :disabled="!validCount" :loading="busy" @click="importPeople">
                  导入 {{ validCount }} 人{{ data.sums.newAccounts ? '并开通账号' : '' }}
                </el-button>
                <button type="button" class="as-link" @click="discardSheet">放弃该名单</button>
              </div>
            </aside>
          </div>
          <section v-else class="card start" aria-label="名单">
            <h2>一张表完成人员、执法证、岗位和账号登记</h2>
            <p>上传单位现有的花名册或填好的空表（Excel、WPS 或纯文本表格，一次最多 200 人）。先核对，后写入；名录中已有的人员并入原档案，换证、增加岗位也可按此办理。</p>
            <p class="links">
              <button type="button" class="as-link" @click="sheet.add({})">不使用表格，直接填写</button>
              <RouterLink to="/accounts?state=unused">重发密码条 ›</RouterLink>
              <RouterLink to="/enterprise-accounts?state=none">邀请企业 ›</RouterLink>
              <RouterLink to="/opening">回到开通向导 ›</RouterLink>
            </p>
          </section>
          <RecentImports :past="pastImports.data.value ?? []" class="card" @undone="pastImports.reload()" />
        </template>
        <TeamOfFive v-model="isExampleOpen" :view="data" @add="people => sheet.add(...people)" />
        <PasswordSlips v-model="slips" />
      </div>
    </template>
  </LoadState>
</template>

<style scoped>
.top { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); position: relative; }
.top .el-button + .el-button { margin-left: 0; }
.good { color: var(--in-time-text); } .near { color: var(--near-text); } .bad { color: var(--overdue-text); }
.pair { display: grid; grid-template-columns: minmax(0, 1fr) 264px; gap: var(--gap-3); align-items: start; }
.pair.alone { grid-template-columns: minmax(0, 1fr); }
.flat { padding: 0; }
.head { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-3); min-height: 44px; padding: 6px var(--gap-4); }
h2 { font-size: var(--text); }
.frame { overflow-x: auto; }
.foot { padding: var(--gap-2) var(--gap-4); border-top: 1px solid var(--line); font-size: var(--text-table); }
small { display: block; color: var(--ink-3); font-size: 12px; font-weight: 400; }
.gap { border-color: #e3b7b1; }
.way { display: block; width: 100%; padding: var(--gap-2) var(--gap-4); border-top: 1px solid var(--line); color: var(--accent); }
.way:hover { background: var(--accent-soft); }
.sums { position: sticky; top: 0; }
dl div { display: flex; gap: var(--gap-2); align-items: center; justify-content: space-between;
  padding: var(--gap-2) var(--gap-4); border-top: 1px solid var(--line); }
dt { font-weight: 600; } dd { font-size: 24px; font-weight: 600; }
.end, .start { display: flex; flex-direction: column; gap: var(--gap-2); }
.end { padding: var(--gap-3) var(--gap-4); border-top: 1px solid var(--line); font-size: var(--text-table); }
.links { display: flex; flex-wrap: wrap; gap: var(--gap-6); }
@media (max-width: 1000px) { .pair { grid-template-columns: minmax(0, 1fr); } }
</style>
