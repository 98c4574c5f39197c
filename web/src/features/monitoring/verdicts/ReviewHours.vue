<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { call, get } from '@/api/client'
import { asProblem, type Problem } from '@/api/problem'
import type { StoredFile } from '@/api/served'
import DateTimeText from '@/ui/DateTimeText.vue'
import FileUpload from '@/ui/FileUpload.vue'
import FormDrawer from '@/ui/FormDrawer.vue'
import FormField from '@/ui/FormField.vue'
import FormPage from '@/ui/FormPage.vue'
import EmptyState from '@/ui/EmptyState.vue'
import StateTag from '@/ui/StateTag.vue'
import { showSuccess } from '@/ui/feedback'
import { plainText, unitText } from '@/ui/format'
import { figure, outcomes, type ReviewSheet } from './verdict'

/** Manual review: a person sees the doubts and marks on each hour, decides whether its values are valid and gives a reason. The hours and their day are then
 * judged again. */
const props = defineProps<{ outletId: string, factor: string, day: string, hour?: number }>()
const open = defineModel<boolean>('open', { required: true })
const sheet = shallowRef<ReviewSheet>()
const problem = shallowRef<Problem>()
const blank = () => ({ hours: [] as number[], valid: undefined as boolean | undefined, reason: '', files: [] as StoredFile[] })
const model = ref(blank())
const doubtfulHours = computed(() => (sheet.value?.hours ?? []).filter(one => one.doubt).map(one => one.clock))
watch(open, now => { if (now) void load() })

async function load() {
  problem.value = undefined
  model.value = blank()
  try { sheet.value = await get('/api/verdicts/review', { outletId: props.outletId, factor: props.factor, day: props.day }) }
  catch (thrown) { problem.value = asProblem(thrown); sheet.value = undefined; return }
  model.value.hours = props.hour === undefined ? [...doubtfulHours.value] : [props.hour]
}

const check = (now: ReturnType<typeof blank>) => ({
  hours: now.hours.length ? undefined : ['请在上表勾选要审核的小时'],
  valid: now.valid === undefined ? ['请选择认定有效或无效'] : undefined,
  reason: now.reason.trim() ? undefined : ['请填写核对的材料及依据'],
})

async function save() {
  const { files, valid, ...rest } = model.value
  sheet.value = await call('POST', '/api/verdicts/review', {
    ...rest, outletId: props.outletId, factor: props.factor, day: props.day, valid: valid === true, fileIds: files.map(file => file.id),
  })
  showSuccess('已记入审核决定，相应小时和当日正在重新判定')
}

function onSaved() {
  open.value = false
}
</script>

<template>
  <FormDrawer v-slot="{ close }" v-model="open" :title="`人工审核 ${day}`" :width="860">
    <EmptyState v-if="problem" kind="error" :title="problem.title" :detail="problem.detail" />
    <div v-else-if="sheet" class="in-column">
      <p class="hint">{{ plainText(sheet.enterpriseName) }} · {{ plainText(sheet.outletName) }} · {{ sheet.factorName }}。审核决定优先于标记和数据标志；重新判定后原判定保留备查。</p>
      <div class="frame">
        <table class="ruled">
          <thead>
            <tr>
              <th scope="col">审核</th>
              <th scope="col">小时</th>
              <th scope="col" class="right">实测</th>
              <th scope="col" class="right">折算</th>
              <th scope="col">单位</th>
              <th scope="col">数据标志</th>
              <th scope="col" class="right">有效分钟</th>
              <th scope="col">当前判定</th>
              <th scope="col">疑点、标记</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="one in sheet.hours" :key="one.clock" :class="{ doubt: one.doubt }">
              <td><input :id="`hour-${one.clock}`" v-model="model.hours" type="checkbox" :value="one.clock" :aria-label="`审核${one.clock}时`"></td>
              <td><label :for="`hour-${one.clock}`">{{ one.clock }}时</label></td>
              <td class="right">{{ figure(one.value) }}</td><td class="right">{{ figure(one.converted) }}</td><td>{{ unitText(one.unit) || '无' }}</td>
              <td>{{ one.flagWord }}</td><td class="right">{{ one.validMinutes ?? '未报' }}</td>
              <td><StateTag :word="one.reasonWord" :tone="outcomes[one.outcome].tone" /></td>
              <td class="why">{{ [one.doubt, ...one.marks].filter(Boolean).join('；') || '无' }}</td>
            </tr>
          </tbody>
        </table>
      </div>
      <FormPage v-model="model" name="" verb="记入审核决定" next="记入您的姓名、岗位和时间；认定有效的按限值判定，认定无效的不参加判定。" :check="check" :save="save" @saved="onSaved" @cancel="close">
        <FormField field="hours" label="审核的小时">
          <span>{{ model.hours.length ? `${[...model.hours].sort((a, b) => a - b).join('、')}时` : '尚未勾选' }}</span>
        </FormField>
        <FormField field="valid" label="认定" required>
          <el-radio-group v-model="model.valid" aria-label="认定"><el-radio :value="true">有效</el-radio><el-radio :value="false">无效</el-radio></el-radio-group>
        </FormField>
        <FormField v-slot="{ id }" field="reason" label="理由" required>
          <el-input :id="id" v-model="model.reason" type="textarea" :rows="3" maxlength="1000" show-word-limit placeholder="例如：调取质控记录，当时正在通标准气，数值不代表排放。" />
        </FormField>
        <FormField v-slot="{ id }" field="fileIds" label="附件" hint="质控记录、比对报告、现场照片等。"><FileUpload :id="id" v-model="model.files" /></FormField>
      </FormPage>
      <section v-if="sheet.decisions.length">
        <h3>以前的决定</h3>
        <ul class="before unmarked gap-above">
          <li v-for="one in sheet.decisions" :key="one.id">
            <p>
              <b>{{ one.clock }}时 认定{{ one.valid ? '有效' : '无效' }}</b> · {{ plainText(one.personName) }}（{{ plainText(one.post) }}）·
              <DateTimeText :value="one.at" />
            </p>
            <p class="written muted">{{ plainText(one.reason) }}</p>
            <p v-if="one.files.length">
              <a v-for="file in one.files" :key="file.id" :href="`/api/files/${file.id}`" target="_blank">{{ plainText(file.name) }}</a>
            </p>
          </li>
        </ul>
      </section>
    </div>
  </FormDrawer>
</template>

<style scoped>
.frame { overflow: auto; max-height: 40vh; border: 1px solid var(--line); border-radius: var(--radius); }
th, td { white-space: nowrap; }
thead th { position: sticky; top: 0; background: var(--page); z-index: 1; }
.right { text-align: right; font-variant-numeric: tabular-nums; }
.why { white-space: normal; min-width: 160px; }
.doubt { background: #fdf6e3; }
.before li { padding: var(--gap-2) 0; border-bottom: 1px solid var(--line); }
.before a { margin-right: var(--gap-3); }
</style>
