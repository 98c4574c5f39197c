<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { call, download, get } from '@/api/client'
import { words } from '@/api/words'
import { usePage } from '@/frame/usePage'
import LoadState from '@/ui/LoadState.vue'
import RequestForm from '@/ui/RequestForm.vue'
import { perform, confirmAction } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText } from '@/ui/format'
import { numbered, stands, type Numbered } from './check'
import FindingRow from './FindingRow.vue'
import MarkedPaper from './MarkedPaper.vue'
import ReadingForm from './ReadingForm.vue'

const page = usePage((): string | undefined => load.data.value?.reading?.number ?? undefined)
const id = page.param('id')
const load = useLoad(() => get(`/api/paper-checks/${id}`))
const root = ref<HTMLElement>()
const chosenNumber = ref<number>()
const [isCorrecting, busy] = [ref(false), ref(false)]
const explained = shallowRef<Numbered>()

const findings = computed(() => (load.data.value ? numbered(load.data.value) : []))
const activeFindings = computed(() => findings.value.filter(stands))
const count = (...grades: string[]) => activeFindings.value.filter(one => grades.includes(one.finding.grade)).length
const groups = computed(() => (['grave', 'defect', 'doubt'] as const)
  .map(grade => ({ grade, all: findings.value.filter(one => one.finding.grade === grade) })).filter(group => group.all.length))
const pendingCount = computed(() => findings.value.filter(one => !one.review).length)

function scrollToFinding(number: number, side: 'mark' | 'finding') {
  chosenNumber.value = number
  root.value?.querySelector(`[data-${side}="${number}"]`)?.scrollIntoView({ block: 'center' })
}

async function review(one: Numbered, confirmed: boolean | null) {
  busy.value = true
  const saved = await perform(() => call('POST', `/api/paper-checks/${id}/review`, { version: load.data.value!.version, finding: one.number, confirmed }))
  if (saved) load.data.value = saved
  else await load.reload()
  busy.value = false
}

async function remove() {
  if (!await confirmAction(`删除“${load.data.value!.name}”的文字和核查结果？删除后不能恢复。`, '删除')) return
  await perform(() => call('DELETE', `/api/paper-checks/${id}`).then(() => page.close()), '已删除')
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div ref="root" class="check in-column-close">
        <header>
          <div>
            <h1 v-if="!data.reading">该文件读取失败</h1>
            <h1 v-else-if="count('grave', 'defect')">
              该{{ words.CheckedKind[data.reading.kind].word }}有 {{ count('grave', 'defect') }} 处问题<template v-if="count('grave')">，</template>
              <span v-if="count('grave')" class="grave">{{ count('grave') }} 处可能导致撤销或变更</span>
              <span v-if="count('doubt')" class="hint">另有 {{ count('doubt') }} 处须查案卷</span>
            </h1>
            <h1 v-else-if="count('doubt')">该{{ words.CheckedKind[data.reading.kind].word }}有 {{ count('doubt') }} 处须查案卷</h1>
            <h1 v-else>已核对的部分未见问题，还有 {{ data.report?.unchecked.length }} 项未能核对</h1>
            <p class="hint">
              {{ plainText(data.name) }} · {{ data.uploaderName }} {{ dayText(data.uploadedAt) }}上传 ·
              <template v-if="data.correctedByName">识别内容经{{ data.correctedByName }}更正 · </template>按行为发生时和作出文书时的法律核对 · 仅在本局服务器处理
            </p>
          </div>
          <div class="no-print">
            <el-button @click="$router.push({ path: '/paper-checks', query: data.batch ? { batch: data.batch } : {} })">
              {{ data.batch ? '查看本批' : '换一份文书' }}
            </el-button>
            <el-button @click="remove">删除</el-button>
          </div>
        </header>
        <p v-if="!data.report" class="card">{{ data.unread }}</p>
        <div v-else class="sides">
          <section class="pane paper">
            <div class="bar">
              <h2>原文</h2><span class="hint">点击编号查看对应的问题；身份证号已隐去</span>
              <button type="button" class="as-link at-end small-text" @click="isCorrecting = true">查看、更正识别内容 ›</button>
            </div>
            <div class="scrolls desk" tabindex="0" role="region" aria-label="原文">
              <MarkedPaper :text="data.text" :findings="findings" :chosen="chosenNumber" @choose="number => scrollToFinding(number, 'finding')" />
            </div>
          </section>
          <section class="pane">
            <div class="scrolls" tabindex="0" role="region" aria-label="核查结果">
              <template v-for="{ grade, all } in groups" :key="grade">
                <h2 class="group" :class="grade">{{ words.FindingGrade[grade].word }} <span class="hint">{{ count(grade) }}</span></h2>
                <ul class="unmarked">
                  <FindingRow v-for="one in all" :key="one.number" :one="one" :chosen="chosenNumber === one.number" :busy="busy"
                    @choose="scrollToFinding(one.number, 'mark')" @review="confirmed => review(one, confirmed)" @explain="explained = one" />
                </ul>
              </template>
              <h2 class="group">未能核对的 {{ data.report.unchecked.length }} 项 <span class="hint">不代表没有问题</span></h2>
              <dl>
                <template v-for="({ what, why }, at) in data.report.unchecked" :key="at"><dt>{{ what }}</dt><dd>{{ plainText(why) }}</dd></template>
              </dl>
              <details v-if="data.report.compared.length">
                <summary>已核对、未见出入的 {{ data.report.compared.length }} 项</summary>
                <p class="hint">{{ data.report.compared.join('；') }}</p>
              </details>
            </div>
            <div class="bar foot no-print">
              <el-button type="primary" :disabled="pendingCount > 0" @click="perform(() => download(`/api/paper-checks/${id}/opinion`))">生成评查意见</el-button>
              <el-button @click="perform(() => download(`/api/paper-checks/${id}/commented`))">下载带批注的 Word</el-button>
              <span class="hint" role="status">
                {{ pendingCount ? `还有 ${pendingCount} 处待您确认或排除` : '评查意见由您署名' }}；另有 {{ data.report.unchecked.length }} 项未能核对
              </span>
            </div>
          </section>
          <ReadingForm v-model:open="isCorrecting" :check="data" @checked="checked => { load.data.value = checked }" />
          <RequestForm v-if="explained" open :path="`/api/paper-checks/${id}/review`" :title="`问题 ${explained.number} 的说明`" verb="保存"
            next="说明将写入评查意见" :initial="{ note: explained.review?.note }" @update:open="explained = undefined" @done="load.reload()"
            :extra-body="{ version: load.data.value?.version, finding: explained.number, confirmed: explained.review?.confirmed }" />
        </div>
      </div>
    </template>
  </LoadState>
</template>

<style scoped>
header { display: flex; flex-wrap: wrap; align-items: center; justify-content: space-between; gap: var(--gap-2); overflow-wrap: anywhere; }
h1 .hint { margin-left: var(--gap-2); font-weight: 400; }
.grave { color: var(--overdue-text); }
.defect { color: var(--near-text); }
.sides { display: flex; flex-direction: column-reverse; gap: var(--gap-3); }
.pane { display: flex; flex-direction: column; min-width: 0; background: var(--surface); border: 1px solid var(--line); border-radius: var(--radius); }
.bar { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); padding: var(--gap-2) var(--gap-3); }
.foot { border-top: 1px solid var(--line); background: var(--page); }
.desk { padding: var(--gap-3); background: #e9ecea; }
.group { padding: var(--gap-1) var(--gap-3); font-size: 14px; background: var(--page); }
.group .hint { font-weight: 400; }
dl { display: grid; grid-template-columns: minmax(7em, 13em) minmax(0, 1fr); gap: 2px var(--gap-3); margin: var(--gap-2) var(--gap-3); font-size: 13px; }
dd { color: var(--ink-2); }
details { margin: var(--gap-2) var(--gap-3); font-size: 13px; }
summary { color: var(--accent); }
@media screen and (min-width: 1100px) {
  .check { height: calc(100vh - 116px); min-height: 480px; }
  .sides { flex: 1; flex-direction: row; min-height: 0; }
  .pane { flex: 4 1 0; }
  .paper { flex-grow: 3; }
  .scrolls { flex: 1; min-height: 0; overflow-y: auto; }
}
</style>
