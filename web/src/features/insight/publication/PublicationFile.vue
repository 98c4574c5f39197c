<script setup lang="ts">
import { computed, ref } from 'vue'
import { call, get, pathOf } from '@/api/client'
import { words } from '@/api/words'
import { usePage } from '@/frame/usePage'
import RequestForm from '@/ui/RequestForm.vue'
import DetailPage from '@/ui/DetailPage.vue'
import { ownField, reasonField } from '@/ui/formOptions'
import LoadState from '@/ui/LoadState.vue'
import { actionButtons } from '@/ui/nextActions'
import { perform } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import ReturnedNotes from '@/ui/ReturnedNotes.vue'
import { historyOf } from '@/ui/history'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText, shortText } from '@/ui/format'
import AfterPublication from './AfterPublication.vue'
import DoubtTable from './DoubtTable.vue'
import MarkedText from './MarkedText.vue'
import { dueOf, hiddenIn, type Piece, piecesOf, publicationStates, typed } from './publication'

/** Shows the public text beside the decision's original text, with all hidden and doubtful words marked. A person decides the doubts, compares the texts and
 * publishes. */
const page = usePage(() => load.data.value?.head.number)
const id = page.param('id')
const base = `/api/publications/${id}` as const
const load = useLoad(() => get(base))
useLive('publications', () => void load.reload())

const mayEdit = computed(() => load.data.value?.next.some(one => one.act === 'edit' && !one.blocked) ?? false)
// The buttons of these two actions are shown beside the words that they affect.
const inlineActs = ['edit', 'decide']
const looks = { withdraw: { danger: true }, withhold: { confirm: '批准后，该决定不公开，也不报送信用平台。' } }
const acts = computed(() => actionButtons(load.data.value?.next.filter(one => !inlineActs.includes(one.act)), looks))
const editableKeys = ['party', 'legalRepresentative', 'cause', 'facts', 'place', 'basis']
const editedKey = ref('')
const text = ref('')
const hidden = computed(() => hiddenIn(load.data.value?.fields ?? []))
const pieces = computed(() => piecesOf(load.data.value?.fields ?? []))
const undecidedCount = computed(() => pieces.value.filter(one => one.doubt && !one.decided).length)
const dueWorking = computed(() =>
  load.data.value && load.data.value.head.state !== 'fallen'
    ? {
        title: '公开期限',
        conclusion: load.data.value.head.dueOn ? `最后一日为 ${load.data.value.head.dueOn}。` : '日历未载入，无法确定。',
        rules: [],
        inputs: [{ label: '决定日期', value: load.data.value.head.decidedOn }],
        lines: load.data.value.working.map(line => ({ text: line })),
      }
    : undefined,
)

const dialogAct = ref('')
const dialog = computed(() => {
  const compared = `已逐项核对脱敏前后的文本${undecidedCount.value ? `，未决定的 ${undecidedCount.value} 处存疑内容按当前文本公开` : ''}`
  const initial = { reason: load.data.value?.fallReason }
  return {
    publish: { title: '公开', verb: '公开', success: '已公开', next: '公开后，任何人均可查阅。', own: [ownField('compared', compared, 'tick')] },
    withdraw: { title: '撤回公开', verb: '撤回', success: '已撤回', next: '公开文本撤下；文号、日期和撤回的理由留在公开页面。', own: reasonField('撤回的理由'), initial },
    release: { title: '应予公开', verb: '确定', success: '已决定公开', next: '决定退回公开岗位，核对后公开。', own: reasonField(), initial },
    proposeWithholding: { title: '提请不予公开', verb: '提请', next: '负责人批准前，公开期限照常计算。' },
  }[dialogAct.value]
})

async function onAction(key: string) {
  if (key === 'withhold') await perform(() => call('POST', `${base}/withhold`, { version: load.data.value!.version }), '已批准').then(load.reload)
  else dialogAct.value = key
}
async function saveField(key: string) {
  if (!await perform(() => call('POST', `${base}/edit`, { key, text: text.value, version: load.data.value!.version }), '已修改')) return
  editedKey.value = ''
  await load.reload()
}
async function decide(piece: Piece, toHide: boolean) {
  const body = { words: piece.words, hidden: toHide, version: load.data.value!.version }
  await perform(() => call('POST', `${base}/decide`, body), toHide ? '已隐去' : '已照登')
  await load.reload()
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <DetailPage :title="data.head.number" :subtitle="data.head.title" :state="publicationStates[data.head.state]" v-bind="dueOf(data.head)"
        :provisional="data.head.provisional" :due-why="dueWorking" :progress="data.progress" :acts="acts" :time-line="historyOf(data.steps)"
        :sections="[{ key: 'text', title: '公开文本' }, { key: 'after', title: '报送、惩戒与修复' }]" @act="onAction">
        <template #acts>
          <RouterLink v-if="data.onTheSpot" :to="`/spot-penalties/${data.head.caseId}`">当场处罚</RouterLink>
          <RouterLink v-else :to="`/cases/${data.head.caseId}`">案件</RouterLink>
          <a v-if="data.head.publishedAt" :href="`/public/decisions/${data.head.id}`" target="_blank">公开页面</a>
        </template>
        <template #section-after><AfterPublication :file="data" /></template>
        <template #section-text>
          <ReturnedNotes :matter="id" />
          <p v-if="data.hold" class="note">
            {{ plainText(data.hold) }}{{ data.head.state === 'published' ? '该决定仍在公开，尚未报送的部分已暂停报送。公开内容有误时，请点击“撤回公开”。' : '在此之前暂停公开和报送。' }}
          </p>
          <p v-if="data.fallReason" class="note">
            {{ plainText(data.fallReason) }}
            <template v-if="data.head.state === 'fallen'">请撤回公开并说明理由（《行政处罚法》第四十八条）；到最后一日结束前仍未撤回时，系统以此为理由撤回。</template>
          </p>
          <p v-if="data.withheldFor" class="note">
            不予公开的情形：{{ words.WithholdingGround[data.withheldFor].word }}（《生态环境行政处罚办法》第六十三条）。{{ plainText(data.withheldReason ?? '') }}
          </p>
          <p class="hint">
            左为决定书原文，右为公开文本；已隐去 {{ hidden }} 处（标红），存疑内容标黄。证件号、电话、账号、车牌、出生日期、住址、镇以下地址和其他自然人姓名不公开，改写时新增的此类内容也将隐去。
          </p>
          <DoubtTable :pieces="pieces" :may-decide="mayEdit" @decide="decide" />
          <table>
            <thead><tr><th scope="col">项目</th><th scope="col">原文</th><th scope="col">公开文本</th></tr></thead>
            <tbody>
              <tr v-for="field in data.fields" :key="field.key">
                <th scope="row">{{ field.label }}</th>
                <td><MarkedText :text="field.before" :hits="field.edited ? [] : field.hits" side="before" /></td>
                <td>
                  <template v-if="editedKey === field.key">
                    <el-input v-model="text" type="textarea" :autosize="{ minRows: 2, maxRows: 10 }" :aria-label="`修改${field.label}`" />
                    <span class="ways">
                      <el-button size="small" type="primary" @click="saveField(field.key)">保存</el-button>
                      <el-button size="small" @click="editedKey = ''">取消</el-button>
                    </span>
                  </template>
                  <template v-else>
                    <!-- What an earlier version let a person write was not marked. -->
                    <span v-if="field.edited && !field.worded" class="text">{{ plainText(field.after) }}</span>
                    <MarkedText v-else :text="typed(field)" :hits="field.hits" side="after" />
                    <StateTag v-if="field.edited" word="已改写" tone="blue" />
                    <button v-if="mayEdit && editableKeys.includes(field.key)" type="button" class="as-link no-print"
                      @click="editedKey = field.key; text = field.after">
                      修改
                    </button>
                  </template>
                </td>
              </tr>
            </tbody>
          </table>
          <p v-if="data.head.publishedAt" class="hint">
            {{ data.head.confirmedByName }} {{ shortText(data.head.publishedAt) }} 公开 · 校验值 <span class="code">{{ data.sha256?.slice(0, 16) }}</span>
            <template v-if="data.head.shownUntil"> · 公示期（{{ data.serious ? '严重' : '一般' }}）至 {{ dayText(data.head.shownUntil) }}</template>
          </p>
          <p v-if="data.withdrawnAt" class="hint">{{ data.withdrawnByName }} {{ shortText(data.withdrawnAt) }} 撤回：{{ data.withdrawnReason }}</p>
        </template>
      </DetailPage>
      <RequestForm v-if="dialog" v-bind="dialog" open :path="pathOf(base, dialogAct)" :title="`${dialog.title}：${data.head.number}`"
        :extra-body="{ version: data.version }" @update:open="dialogAct = ''" @done="load.reload()" @stale="load.reload()" />
    </template>
  </LoadState>
</template>

<style scoped>
.note { margin-bottom: var(--gap-3); padding: var(--gap-3); border-left: 3px solid var(--near); background: #fdf6e3; }
table { width: 100%; border-collapse: collapse; margin: var(--gap-3) 0; table-layout: fixed; }
thead th:first-child { width: 140px; }
th { text-align: left; color: var(--ink-2); font-weight: 600; vertical-align: top; } th, td { padding: 8px; border-bottom: 1px solid var(--line); }
td { vertical-align: top; overflow-wrap: anywhere; white-space: pre-wrap; } .text { margin-right: var(--gap-2); }
.ways { display: flex; gap: var(--gap-2); margin-top: 6px; }
</style>
