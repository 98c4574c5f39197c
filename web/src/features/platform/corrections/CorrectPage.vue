<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { call } from '@/api/client'
import { asProblem } from '@/api/problem'
import type { Schemas, StoredFile } from '@/api/served'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import { usePage } from '@/frame/usePage'
import RequestInput from '@/ui/RequestInput.vue'
import ChangeTable from '@/ui/correct/ChangeTable.vue'
import ConsequenceList from '@/ui/correct/ConsequenceList.vue'
import FileUpload from '@/ui/FileUpload.vue'
import LoadState from '@/ui/LoadState.vue'
import { showSuccess, showProblem } from '@/ui/feedback'
import EmptyState from '@/ui/EmptyState.vue'
import { gatherUploads, heldBack } from '@/ui/uploads'
import { plainText, shortText } from '@/ui/format'
import { useCorrection, type Field } from './useCorrection'

/** 更正 or 撤回 of any entity: the changes, their consequences, the reason and the approvers. */
const page = usePage(() => purposeLabel.value)
const [router, session, uploads] = [useRouter(), useSession(), gatherUploads()]
const initialChoice = { field: String(page.route.query.field ?? ''), withdraws: Boolean(page.route.query.withdraw) }
const { load, fields, purpose, opened, open, values, declined, wish, preview, problem, asking } = useCorrection(page.param('id'), initialChoice)
const purposeLabel = computed(() => words.CorrectionPurpose[purpose.value].word)

const cause = ref<Schemas['CorrectionCause']>()
const [reason, files, isAttaching, busy, triedSubmit] = [ref(''), ref<StoredFile[]>([]), ref(false), ref(false), ref(false)]
const causes = computed(() => (['wrongObject', 'typo', 'wrongSource', 'enteredTwice', 'other'] as const)
  .filter(one => purpose.value === 'withdraw' || one !== 'enteredTwice'))
watch(purpose, () => { cause.value = undefined })
const likelyCause = computed(() =>
  (purpose.value === 'withdraw' ? 'enteredTwice' : wish.value.values.some(one => one.key === 'enterpriseId') ? 'wrongObject' : 'typo'))

const fieldOf = (key: string) => fields.value.find(field => field.key === key)!
const shownFields = computed(() => fields.value.filter(field => opened.value.includes(field.key)))
const otherFields = computed(() => fields.value.filter(field => !opened.value.includes(field.key)))
const groups = computed(() => [...new Set(otherFields.value.map(field => field.of ?? ''))]
  .map(of => ({ of, fields: otherFields.value.filter(field => (field.of ?? '') === of) })))
const shortLabel = (field: Field) => field.label.slice(field.of?.length ?? 0).trim()
const impliedChanges = computed(() => preview.value?.changes.filter(change => !change.key) ?? [])
const rows = computed(() => shownFields.value.flatMap(field => [
  { key: field.key, label: field.label, old: field.shown, new: preview.value?.changes.find(change => change.key === field.key)?.new },
  ...field.control === 'firm' ? impliedChanges.value : [],
]))
const inputOf = (field: Field) => ({
  kind: field.control as InstanceType<typeof RequestInput>['kind'],
  required: field.required,
  most: field.most,
  choices: field.choices?.map(one => [one.key, one.word] as const),
  picks: field.picks === 'none' ? undefined : field.picks,
})

const approvers = computed(() => preview.value?.approvers ?? [])
const changedLabels = computed(() => wish.value.values.map(one => shortLabel(fieldOf(one.key))).join('、'))
const verb = computed(() =>
  (approvers.value.length === 0 ? `确认${purposeLabel.value}` : approvers.value.length === 1 ? `提交${approvers.value[0]}批准` : '提交批准'))
const uploadNotice = computed(() => heldBack(uploads.value))

async function leave(to: string) {
  await router.push(to)
  await page.close()
}
async function submit(returnPath: string) {
  triedSubmit.value = true
  if (!reason.value.trim()) return document.getElementById('correction-reason')?.focus()
  busy.value = true
  try {
    const body = { ...wish.value, cause: cause.value ?? likelyCause.value, reason: reason.value, fileIds: files.value.map(file => file.id) }
    const correction = await call('POST', '/api/corrections', body)
    showSuccess(correction.state === 'waiting' ? '已提交，批准后生效' : `已${purposeLabel.value}`)
    await leave(returnPath)
  }
  catch (thrown) {
    showProblem(thrown)
    if (asProblem(thrown).changedByOther) await load.reload()
  }
  finally { busy.value = false }
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <EmptyState v-if="!data.thing || !(data.corrects || data.withdraws)" kind="empty" :title="data.withdrawn ? '该事项已撤回' : '该事项不能在此更正'"
        :detail="data.advice.join('') || '该事项不由您的岗位登记，或不在您的管辖范围内。'" />
      <div v-else class="correct">
        <header class="in-row to-ends whole-row">
          <div>
            <h1>{{ purposeLabel }}{{ changedLabels || data.thing.kind }}</h1>
            <p class="hint"><RouterLink :to="data.thing.path">{{ plainText(data.thing.title) }}</RouterLink> · {{ data.thing.state }}</p>
          </div>
          <el-radio-group v-if="data.corrects && data.withdraws" v-model="purpose" aria-label="处理方式">
            <el-radio-button value="correct">更正内容</el-radio-button><el-radio-button value="withdraw">整件撤回</el-radio-button>
          </el-radio-group>
        </header>
        <section class="part what">
          <h2>
            <i>1</i>{{ purpose === 'correct' ? '更正事项' : '撤回事项' }}
            <small v-if="wish.values.length">改 {{ wish.values.length }} 项{{ impliedChanges.length ? `，带出 ${impliedChanges.length} 项` : '' }}</small>
          </h2>
          <p v-if="purpose === 'withdraw'" class="body">
            整个{{ data.thing.kind }}：{{ plainText(data.thing.title) }}。撤回用于不应登记的情形，如重复登记；撤回后无法恢复，可重新登记。
          </p>
          <template v-else>
            <ChangeTable v-if="rows.length" v-slot="{ row }" :rows="rows"
              :entered="data.thing.enteredAt && !shownFields.some(one => one.of) ? `${shortText(data.thing.enteredAt)} ${data.thing.enteredBy}登记` : undefined">
              <label class="unseen" :for="`correct-${row.key}`">{{ row.label }}</label>
              <RequestInput :id="`correct-${row.key}`" v-model="values[row.key]" v-bind="inputOf(fieldOf(row.key))" />
            </ChangeTable>
            <p v-for="(group, at) in groups" :key="group.of" class="body chips" :class="{ grouped: group.of }" role="group" :aria-label="group.of || undefined">
              <span v-if="at === 0" class="hint">{{ rows.length ? `其余 ${otherFields.length} 项不变，如需修改请点击：` : '请点击需修改的项目：' }}</span>
              <b v-if="group.of">{{ plainText(group.of) }}</b>
              <button v-for="field in group.fields" :key="field.key" type="button" :title="plainText(field.shown)" @click="open(field)">
                {{ shortLabel(field) }}
              </button>
            </p>
          </template>
        </section>
        <section class="part why">
          <h2><i>3</i>{{ purpose === 'correct' ? '更正' : '撤回' }}理由 <small>必填</small></h2>
          <div class="body">
            <p class="chips">
              <button v-for="one in causes" :key="one" type="button" :aria-pressed="(cause ?? likelyCause) === one" @click="cause = one">
                {{ words.CorrectionCause[one].word }}
              </button>
            </p>
            <el-input id="correction-reason" v-model="reason" type="textarea" :rows="4" :maxlength="500" aria-label="理由" placeholder="发现的经过和更正的依据" />
            <p v-if="triedSubmit && !reason.trim()" class="fault" role="alert">请填写理由，理由将记入办理记录中。</p>
            <FileUpload v-if="isAttaching" v-model="files" />
            <button v-else type="button" class="as-link attach" @click="isAttaching = true">添加附件</button>
          </div>
        </section>
        <section class="part follows" :aria-busy="asking">
          <h2><i>2</i>关联影响 <small>{{ approvers.length ? '批准后' : '' }}一次更正，相关事项同步更新</small></h2>
          <p v-if="problem" class="body fault" role="alert">{{ problem.title }}</p>
          <ConsequenceList v-else-if="preview" v-model="declined" :items="preview.consequences" :withdraws="purpose === 'withdraw'" />
          <p v-else class="body hint">{{ asking ? '正在核对……' : '填写新内容后，在此列出受影响的事项。' }}</p>
          <p v-if="!preview && data.advice.length" class="body hint">{{ data.advice.join('') }}</p>
        </section>
        <section class="part who">
          <h2><i>4</i>批准人</h2>
          <div class="body">
            <ol v-if="approvers.length" class="unmarked">
              <li class="done"><b>{{ session.name }}</b> 申请<small>申请人不得自行批准</small></li>
              <li><b>{{ approvers.slice(0, 3).join('、') }}</b> {{ approvers.length > 3 ? '等人' : '' }}{{ approvers.length > 1 ? '中的一人' : '' }}批准
                <small>{{ preview?.approvalWhy }}</small></li>
            </ol>
            <p v-else-if="preview"><b>无需批准，立即生效。</b><small>{{ preview.approvalWhy }}</small></p>
            <p v-else class="hint">如他人已据此办理，须由另一人批准。</p>
            <p v-if="preview" class="line"><small>办理记录将新增以下内容</small><b>{{ plainText(preview.line) }}</b></p>
          </div>
          <footer>
            <p class="hint gap-below">{{ uploadNotice || `原记录保留，随时可查${approvers.length ? '；批准前可取消申请' : ''}` }}</p>
            <el-button type="primary" :loading="busy" :disabled="!preview || asking || uploadNotice !== ''"
              @click="submit(data.thing.path)">{{ verb }}</el-button>
            <el-button @click="leave(data.thing.path)">取消</el-button>
          </footer>
        </section>
      </div>
    </template>
  </LoadState>
</template>

<style scoped>
.correct { display: grid; grid-template-columns: minmax(0, 1fr) 390px; grid-template-rows: auto auto 1fr; gap: var(--gap-3); min-height: calc(100vh - 124px); }
.part { display: flex; flex-direction: column; min-width: 0; background: var(--surface); border: 1px solid var(--line); border-radius: var(--radius); }
h2 { display: flex; align-items: center; gap: var(--gap-2); padding: 10px var(--gap-4); }
h2 i { width: 22px; border-radius: 50%; background: var(--accent); color: #fff; font: normal 600 12px/22px var(--font); text-align: center; }
small { font-size: 12px; font-weight: 400; color: var(--ink-3); }
.body { padding: var(--gap-2) var(--gap-4) var(--gap-3); } div.body { display: flex; flex-direction: column; gap: var(--gap-2); padding-top: 0; }
.chips { display: flex; flex-wrap: wrap; align-items: center; gap: 6px; }
.chips button { padding: 3px 8px; border: 1px solid var(--line); border-radius: 14px; background: none; color: var(--ink-2); font-size: 13px; }
.chips button { cursor: pointer; }
.grouped { padding-top: 0; } .grouped b, .grouped .hint { width: 100%; font-size: 13px; }
.chips button:hover, .chips [aria-pressed='true'] { border-color: var(--accent); background: var(--accent-soft); color: var(--accent); }
.attach { align-self: flex-end; } .follows[aria-busy='true'] ul { opacity: 0.6; }
.unseen { position: absolute; width: 1px; height: 1px; overflow: hidden; }
.who small { display: block; }
li { position: relative; padding: 0 0 var(--gap-3) 28px; }
li::before { content: ''; position: absolute; left: 2px; top: 3px; width: 14px; height: 14px; border: 1px dashed var(--ink-3); border-radius: 50%; }
li.done::before { border: 1px solid var(--accent); background: var(--accent); }
.line { padding: var(--gap-2) var(--gap-3); background: var(--page); border-radius: var(--radius); overflow-wrap: anywhere; }
footer { position: sticky; bottom: 0; margin-top: auto; padding: var(--gap-3) var(--gap-4); background: var(--page); border-top: 1px solid var(--line); }
@media (max-width: 1100px) { .correct { display: flex; flex-direction: column; } .why { order: 1; } .who { order: 2; } }
</style>
