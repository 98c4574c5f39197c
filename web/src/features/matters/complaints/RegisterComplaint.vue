<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { call } from '@/api/client'
import type { StoredFile } from '@/api/served'
import { words } from '@/api/words'
import { useDivisions } from '@/frame/divisions'
import { useSession } from '@/frame/session'
import ActionDialog from '@/ui/ActionDialog.vue'
import { useAssistantOn } from '@/ui/assistant/useAssistant'
import CountyPicker from '@/ui/CountyPicker.vue'
import FileUpload from '@/ui/FileUpload.vue'
import FormField from '@/ui/FormField.vue'
import { maxLengthOf } from '@/ui/limits'
import MomentPicker from '@/ui/MomentPicker.vue'
import { perform } from '@/ui/feedback'
import { isoText, plainText, toMillis } from '@/ui/format'
import { optionsOf } from '@/ui/tone'
import AssistantSuggestion from './AssistantSuggestion.vue'
import { codesGiven, sourcesChosen, wholeDay } from './complaint'

/** 登记举报. A pasted work order fills the fields that can be parsed reliably. After saving, the complaint opens, ready to be accepted. */
const open = defineModel<boolean>('open', { required: true })
const [router, divisions, session] = [useRouter(), useDivisions(), useSession()]
const blankModel = () => ({
  channel: (session.may('registerComplaints') ? 'cityLine' : 'telephone') as keyof typeof words.Channel, kind: null as keyof typeof words.Nuisance | null,
  division: (/^\d{6}$/.test(divisions.area) && !divisions.area.endsWith('00') ? divisions.area : null) as string | null,
  place: '', text: '', outerNumber: '', receivedAt: isoText() as string | null | undefined, outerDueAt: null as string | null | undefined,
  name: '', phone: '', files: [] as StoredFile[], secret: false, source: null as { id: string, name: string } | null,
})
const model = ref(blankModel())
const [pastedText, readStatus] = [ref(''), ref('')]
const unsurePieces = ref<{ label: string, value: string }[]>([])
const box = ref<{ focus: () => void }>()
watch(open, now => { if (now) [model.value, pastedText.value, readStatus.value, unsurePieces.value] = [blankModel(), '', '', []] })
// Focusing is delayed because the dialog takes the focus while it opens.
watch(box, shown => { if (shown) setTimeout(() => box.value?.focus(), 100) })

let timer: ReturnType<typeof setTimeout> | undefined
watch(pastedText, text => {
  clearTimeout(timer)
  if (text.trim()) timer = setTimeout(() => void parseOrder(text), 200)
})
async function parseOrder(text: string) {
  const order = await perform(() => call('POST', '/api/complaints/read-order', { text }))
  if (!order || text !== pastedText.value) return
  const { notes, secret, unsure, ...fields } = order
  const filledFields = Object.entries(fields).filter(([, value]) => value !== null)
  // Pasting a new order clears the values that an earlier pasted order filled in.
  model.value = { ...readStatus.value ? { ...blankModel(), files: model.value.files } : model.value, ...Object.fromEntries(filledFields) }
  if (secret) model.value.secret = true
  readStatus.value = `已填入 ${filledFields.length} 项，请核对。${notes.join('')}`
  unsurePieces.value = [...unsure ?? []]
}

// Text that the parser is unsure about may identify the caller, so it goes into no field until the user chooses one.
const pieceTargets = { text: '并入反映内容', place: '是事发地点', name: '是举报人姓名' } as const
function assignPiece(at: number, field?: keyof typeof pieceTargets) {
  const [piece] = unsurePieces.value.splice(at, 1)
  if (!piece || !field) return
  const line = model.value.text && piece.label ? `${piece.label}：${piece.value}` : piece.value
  model.value[field] = field === 'text' ? `${model.value.text}\n${line}`.trim() : piece.value
}

const isAssistantOn = useAssistantOn()
function takeSuggestion(field: string, value: string, word: string) {
  if (field === 'kind') model.value.kind = value as keyof typeof words.Nuisance
  else if (field === 'county') model.value.division = value
  else model.value.source = { id: value, name: word }
}

const isLate = computed(() => Boolean(model.value.outerDueAt) && toMillis(model.value.outerDueAt!) < Date.now())
const check = (now: ReturnType<typeof blankModel>) => ({
  kind: now.kind ? undefined : ['请选择问题类别。'], division: now.division ? undefined : ['请选择区县。'],
  place: now.place.trim() ? undefined : ['请填写事发地点。'], text: now.text.trim() ? undefined : ['请填写反映内容。'],
})
let complaintId = ''
async function save() {
  const { files, kind, division, source, ...rest } = model.value
  const answer = await call('POST', '/api/complaints', { ...rest, kind: kind!, division: division!, fileIds: files.map(file => file.id) })
  codesGiven.set(complaintId = answer.id, answer.code)
  if (source) sourcesChosen.set(complaintId, source.id)
}
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" title="登记举报" verb="登记" next="举报人的姓名和电话单独加密保存。" wide :save="save" :check="check"
    @done="router.push(`/complaints/${complaintId}`)">
    <div class="fields">
      <div class="whole">
        <el-input ref="box" v-model="pastedText" type="textarea" :rows="2" resize="none" maxlength="10000" aria-label="粘贴工单"
          placeholder="将 12345 工单的文字粘贴到此处（Ctrl+V），可自动填入以下各项；也可直接填写" />
        <p v-if="readStatus" class="hint" role="status">{{ readStatus }}</p>
        <section v-if="unsurePieces.length" class="asked" aria-label="待确认的内容">
          <p>
            <b>以下 {{ unsurePieces.length }} 处内容待确认，尚未填入。</b>反映内容和地点对执法人员可见，举报人住址请选择“不填入”。
            <button type="button" class="as-link" @click="unsurePieces = []">均不填入</button>
          </p>
          <ul>
            <li v-for="(piece, at) in unsurePieces" :key="`${piece.label}：${piece.value}`">
              <span>{{ plainText(piece.label ? `${piece.label}：${piece.value}` : piece.value) }}</span>
              <div>
                <el-button v-for="(word, field) in pieceTargets" :key="field" size="small" @click="assignPiece(at, field)">{{ word }}</el-button>
                <el-button size="small" @click="assignPiece(at)">不填入</el-button>
              </div>
            </li>
          </ul>
        </section>
      </div>
      <FormField v-slot="{ id }" field="channel" label="渠道">
        <el-select :id="id" v-model="model.channel" :options="optionsOf(words.Channel)" />
      </FormField>
      <FormField v-slot="{ id }" field="outerNumber" label="工单号">
        <el-input :id="id" v-model="model.outerNumber" :maxlength="maxLengthOf('/api/complaints', 'outerNumber')" />
      </FormField>
      <FormField v-slot="{ id }" field="receivedAt" label="收到时间（期限自此起算）"><MomentPicker :id="id" v-model="model.receivedAt" /></FormField>
      <FormField v-slot="{ id }" field="division" label="区县" required><CountyPicker :id="id" v-model="model.division" /></FormField>
      <FormField v-slot="{ id }" field="place" label="事发地点" required>
        <el-input :id="id" v-model="model.place" :maxlength="maxLengthOf('/api/complaints', 'place')" />
      </FormField>
      <FormField v-slot="{ id }" field="outerDueAt" :label="isLate ? '热线期限（已过，按逾期登记）' : '热线期限'" :class="{ late: isLate }">
        <MomentPicker :id="id" :model-value="model.outerDueAt" @update:model-value="at => { model.outerDueAt = wholeDay(at) }" />
      </FormField>
      <FormField v-slot="{ id }" field="kind" label="问题类别" required class="whole">
        <el-radio-group :id="id" :model-value="model.kind ?? undefined" aria-label="问题类别" size="small"
          @update:model-value="key => { model.kind = key as keyof typeof words.Nuisance }" type="button" :options="optionsOf(words.Nuisance)" />
      </FormField>
      <FormField v-slot="{ id }" field="text" label="反映内容" required class="whole">
        <el-input :id="id" v-model="model.text" type="textarea" :rows="2" :maxlength="maxLengthOf('/api/complaints', 'text')" />
      </FormField>
      <FormField v-slot="{ id }" field="name" label="举报人姓名">
        <el-input :id="id" v-model="model.name" :maxlength="maxLengthOf('/api/complaints', 'name')" />
      </FormField>
      <FormField v-slot="{ id }" field="phone" label="举报人电话"><el-input :id="id" v-model="model.phone" /></FormField>
      <FormField v-slot="{ id }" field="fileIds" label="材料" class="files"><FileUpload :id="id" v-model="model.files" /></FormField>
      <AssistantSuggestion v-if="isAssistantOn" class="whole" :chosen="{ kind: model.kind, county: model.division, source: model.source?.id ?? null }"
        :of="{ text: model.text, place: model.place, name: model.name, phone: model.phone, secret: model.secret }" @take="takeSuggestion">
        <el-checkbox v-model="model.secret" size="small">举报人要求保密或奖励（不发送给模型）</el-checkbox>
      </AssistantSuggestion>
      <p v-if="model.source" class="whole hint">
        受理时，被反映方默认填写为{{ plainText(model.source.name) }}。<button type="button" class="as-link" @click="model.source = null">不填</button>
      </p>
    </div>
  </ActionDialog>
</template>

<style scoped>
.fields { display: grid; grid-template-columns: repeat(3, minmax(0, 1fr)); gap: 10px var(--gap-3); }
.whole { grid-column: 1 / -1; } .fields :deep(.el-date-editor) { width: 100%; }
.asked { margin-top: var(--gap-2); padding: var(--gap-2) var(--gap-3); border: 1px solid var(--line); border-left: 3px solid var(--near); }
.asked ul { max-height: 22vh; margin: 0; padding: 0; overflow: auto; list-style: none; }
.asked li { display: flex; flex-wrap: wrap; align-items: center; justify-content: space-between; padding-top: var(--gap-2); }
.asked li > span { flex: 1 1 14em; overflow-wrap: anywhere; } .asked li .el-button { margin: 2px 0 2px 4px; }
.late :deep(label) { color: var(--overdue-text); }
.files :deep(.drop) { padding: 0; border: 0; } .files :deep(.drop .hint) { display: none; }
@media (max-width: 700px) { .fields { grid-template-columns: minmax(0, 1fr); } }
</style>
