<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call, download, get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import PaperSheet from '@/ui/PaperSheet.vue'
import { perform, useBusy } from '@/ui/feedback'
import { plainText } from '@/ui/format'
import { useLoad, useFollowingLoad } from '@/ui/useLoad'
import FieldSelect from './FieldSelect.vue'
import FormSheet from './FormSheet.vue'
import { isBox, type Blank, type LineChoice, type Selected, type Setup } from './form'

/** Sets up the blanks of one edition. Each change is saved at once; a change of an edition that was in force makes a new one. */
const props = defineProps<{ id: string, isRecord: boolean }>()
const emit = defineEmits<{ saved: [id: string] }>()

const view = ref<'form' | 'sample'>('form')
const paperId = ref('')
const selected = ref<Selected>()
const marked = ref<Pick<Blank, 'line' | 'start' | 'length'>>()
const fixedText = ref('')
const { busy: saving, run } = useBusy()
const paperQuery = computed(() => paperId.value ? { paper: paperId.value } : {})
const form = useFollowingLoad(() => get(`/api/paper-templates/${props.id}/form`))
const sample = useLoad(() => get(`/api/paper-templates/${props.id}/sample`, paperQuery.value), false)
watch([view, paperId, form.data], () => { if (view.value === 'sample') void sample.reload() })

const setup = computed(() => form.data.value!.setup)
const blank = computed(() => form.data.value?.setup.blanks.find(one => one.line === selected.value?.line && one.start === selected.value.start))
const choice = computed(() => form.data.value?.setup.lines.find(one => one.line === selected.value?.line))
const wordsOf = (place: Pick<Blank, 'line' | 'start' | 'length'>) => form.data.value!.lines[place.line]!.text.slice(place.start, place.start + place.length)
watch(blank, now => { fixedText.value = now?.text ?? '' })

async function save(change: Partial<Setup>) {
  await run(async () => {
    const { id } = await call('PUT', `/api/paper-templates/${props.id}/setup`, { ...setup.value, ...change })
    if (id === props.id) await form.reload()
    else emit('saved', id)
  })
}

const fillBlank = (field: string | null, text: string | null) =>
  save({ blanks: setup.value.blanks.map(one => one === blank.value ? { ...one, field, text } : one) })

const placeRest = (rest: Setup['rest']) => save({ rest, restAfter: rest === 'afterLine' ? selected.value!.line : null })

function changeLine(change: Partial<LineChoice>) {
  const line = selected.value!.line
  const changed = { line, omitted: false, onlyWith: null, adds: null, ...choice.value, ...change }
  return save({ lines: [...setup.value.lines.filter(one => one.line !== line), changed] })
}

async function addBlank() {
  const place = marked.value!
  marked.value = undefined
  await save({ blanks: [...setup.value.blanks, { ...place, tail: 0, field: null, text: null }] })
  selected.value = place
}

function select(place: Selected) {
  [selected.value, marked.value, view.value] = [place, undefined, 'form']
  document.getElementById(`form-line-${place.line}`)?.scrollIntoView({ block: 'nearest' })
}
</script>

<template>
  <LoadState :load="form">
    <template #default="{ data }">
      <div class="bar">
        <el-radio-group v-model="view" aria-label="查看">
          <el-radio-button value="form">设置填写项</el-radio-button>
          <el-radio-button value="sample">预览</el-radio-button>
        </el-radio-group>
        <el-select v-if="view === 'sample' && data.papers.length" v-model="paperId" clearable placeholder="用样例预览" aria-label="预览所用文书">
          <el-option v-for="one in data.papers" :key="one.id" :value="one.id" :label="one.number ?? `${one.title} ${one.printedOn}`" />
        </el-select>
        <el-button @click="perform(() => download(`/api/paper-templates/${id}/sample/pdf`, paperQuery))">样张 PDF</el-button>
      </div>
      <div class="editor">
        <FormSheet v-if="view === 'form'" :form="data" :selected="selected" @select="select"
          @mark="(line, start, length) => marked = { line, start, length }" />
        <LoadState v-else :load="sample">
          <template #default="{ data: filled }">
            <div>
              <p v-for="one in filled.conflicts" :key="one.text" class="faults">该文书不能按此模板制作：{{ plainText(one.text) }}</p>
              <PaperSheet v-bind="filled.sheet" />
            </div>
          </template>
        </LoadState>
        <fieldset :disabled="saving" aria-label="设置">
          <div v-if="data.faults.length" class="faults" role="alert">
            <b>启用前须处理 {{ data.faults.length }} 处</b>
            <ul class="bulleted gap-below">
              <li v-for="(fault, at) in data.faults" :key="at">
                {{ plainText(fault.text) }}
                <button v-if="fault.line != null" type="button" class="as-link" @click="select({ line: fault.line })">查看</button>
              </li>
            </ul>
            缺少的内容可指定给填写项，或加印在某段之后。如固定文字有误，请用鼠标选中后设为填写项。
          </div>
          <p v-else class="fine" role="status">依法须载明的内容齐全，固定文字与样例无矛盾。</p>
          <p v-if="!data.hasExample" class="hint">本局尚未制作过该类文书，目前只能整段填入。制作一份后，即可选择其中的各栏目。</p>
          <section v-if="marked">
            <h4>已选中“{{ wordsOf(marked).slice(0, 30) }}”</h4>
            <el-button type="primary" @click="addBlank">设为空</el-button>
          </section>
          <template v-else-if="selected">
            <section v-if="blank">
              <h4>填写内容</h4>
              <FieldSelect :fields="data.fields" :value="blank.field" label="填入的内容" placeholder="留空手写" @choose="fillBlank($event, null)" />
              <el-input v-model="fixedText" maxlength="500" placeholder="或填写固定文字" aria-label="固定文字" @change="fillBlank(null, fixedText || null)" />
              <p>
                <button type="button" class="as-link" @click="fillBlank(null, null)">留空手写</button>
                <button type="button" class="as-link" @click="fillBlank(null, '')">删去不印</button>
                <button v-if="isBox(wordsOf(blank))" type="button" class="as-link" @click="fillBlank(null, '☑')">总是打勾</button>
              </p>
            </section>
            <section>
              <h4>该段</h4>
              <el-checkbox :model-value="!!choice?.omitted" @change="changeLine({ omitted: !choice?.omitted })">不印（如填写说明）</el-checkbox>
              <FieldSelect :fields="data.fields" :value="choice?.onlyWith" label="有该内容时打印" placeholder="有指定内容时打印"
                @choose="changeLine({ onlyWith: $event })" />
              <FieldSelect :fields="data.fields" :value="choice?.adds" label="段后加印" placeholder="段后加印一项内容" @choose="changeLine({ adds: $event })" />
            </section>
          </template>
          <p v-else class="hint">绿色填写项由系统填写，黄色填写项留作手写。点击填写项或“段”可修改；如有遗漏，请用鼠标选中文字添加。</p>
          <section>
            <h4>表式中无对应位置的内容</h4>
            <p class="hint">{{ isRecord ? '如告知情况、附件、拒签说明。' : '如第二种处罚、采纳的申辩、听证情况。' }}</p>
            <el-radio-group :model-value="data.setup.rest" aria-label="无对应位置的内容" @update:model-value="placeRest($event as Setup['rest'])">
              <el-radio value="beside">补印在相关内容旁边</el-radio>
              <el-radio value="afterLine" :disabled="!selected">全部补印在选中的一段之后</el-radio>
              <el-radio v-if="!isRecord" value="nowhere">不补印，拒绝制作并说明原因</el-radio>
            </el-radio-group>
          </section>
        </fieldset>
      </div>
    </template>
  </LoadState>
</template>

<style scoped>
.bar { display: flex; flex-wrap: wrap; gap: var(--gap-2); margin: var(--gap-3) 0; } .bar .el-select { width: 240px; }
.editor { display: grid; grid-template-columns: minmax(0, 1fr) 270px; gap: var(--gap-3); align-items: start; }
fieldset { position: sticky; top: 0; display: grid; gap: var(--gap-3); min-width: 0; margin: 0; padding: 0; border: 0; font-size: 13px; }
section { display: grid; gap: var(--gap-2); } section .as-link { margin-right: var(--gap-3); }
.faults { max-height: 30vh; overflow-y: auto; padding: var(--gap-2); background: #fbeeec; color: var(--overdue-text); overflow-wrap: anywhere; }
.fine { padding: var(--gap-2); background: #e8f1ec; }
@media (max-width: 900px) { .editor { grid-template-columns: minmax(0, 1fr); } }
</style>
