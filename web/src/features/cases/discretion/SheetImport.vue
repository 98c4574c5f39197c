<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { call } from '@/api/client'
import type { Schemas, StoredFile } from '@/api/served'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import FileUpload from '@/ui/FileUpload.vue'
import FormField from '@/ui/FormField.vue'
import FormPage from '@/ui/FormPage.vue'
import { useBusy } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import { plainText } from '@/ui/format'
import { optionsOf } from '@/ui/tone'
import TableSheet from './TableSheet.vue'
import { roundings } from './tables'

type Line = Schemas['ImportSheetsLine']

/** Imports a province's table or list in its printed layout: first a preview, sheet by sheet, then the import. */
const session = useSession()
interface Model {
  title: string, issuer: string, document: string, firstDay: string, lastDay?: string | null, files: StoredFile[], text: string
  heavierMost?: number, lighterMost?: number, mitigatedMost?: number, rounding?: string, formula: string
}
const model = ref<Model>({ title: '', issuer: '', document: '', firstDay: '', files: [], text: '', formula: '' })
const lines = shallowRef<Line[]>()
const [isImported, { busy, run }] = [ref(false), useBusy()]
const fateFilter = ref<Line['fate'] | ''>('')
const openedLine = ref<Line>()
watch(model, () => { lines.value = undefined }, { deep: true })

// Office programs also put the table on the clipboard with its merged cells, which plain text has lost.
let clipboard = { text: '', table: '' }
const stripSpaces = (text: string) => text.replace(/\s/g, '')
function paste({ clipboardData }: ClipboardEvent) {
  const table = /<table[\s\S]*<\/table>/i.exec(clipboardData?.getData('text/html') ?? '')?.[0] ?? ''
  clipboard = { text: stripSpaces(clipboardData?.getData('text/plain') ?? ''), table }
}

async function send(preview: boolean) {
  const { files, text, rounding, ...head } = model.value
  const pasted = files.length ? undefined : clipboard.table && clipboard.text === stripSpaces(text) ? clipboard.table : text
  lines.value = await call('POST', '/api/discretion-tables/sheets', { ...head, rounding: roundings.get(rounding ?? ''), fileId: files[0]?.id, pasted, preview })
  ;[isImported.value, fateFilter.value] = [!preview, '']
}
const runImport = () => run(() => send(false), '已导入')
const check = (now: Model) => ({ firstDay: now.firstDay ? undefined : ['请填写施行日期'] })
const count = (...fates: Line['fate'][]) => lines.value?.filter(line => fates.includes(line.fate)).length ?? 0
const listedLines = computed(() => lines.value?.filter(line => !fateFilter.value || line.fate === fateFilter.value) ?? [])
</script>

<template>
  <div class="sheets">
    <section class="card in-column">
      <h1>导入本省的裁量表和目录</h1>
      <p>用 WPS 将本省发布的 PDF 转为表格后整体导入；也可从表格或文档中复制一张表粘贴。裁量表和不予处罚目录名称不同，请分两次导入。</p>
      <FormPage v-model="model" name="" verb="预览" next="预览不保存任何内容。" :save="() => send(true)" :check="check" @cancel="$router.push('/discretion')">
        <FormField v-slot="{ id }" field="title" label="名称" required hint="裁量表或目录的全称，文书引用该名称和文号。">
          <el-input :id="id" v-model="model.title" maxlength="80" />
        </FormField>
        <FormField v-slot="{ id }" field="issuer" label="发布机关" required><el-input :id="id" v-model="model.issuer" maxlength="80" /></FormField>
        <FormField v-slot="{ id }" field="document" label="文号" required><el-input :id="id" v-model="model.document" maxlength="80" /></FormField>
        <FormField v-slot="{ id }" field="firstDay" label="施行日期" required>
          <el-date-picker :id="id" v-model="model.firstDay" value-format="YYYY-MM-DD" />
        </FormField>
        <FormField v-slot="{ id }" field="lastDay" label="有效期至"><el-date-picker :id="id" v-model="model.lastDay" value-format="YYYY-MM-DD" /></FormField>
        <FormField v-slot="{ id }" field="fileId" label="表格文件"><FileUpload :id="id" v-model="model.files" :multiple="false" /></FormField>
        <FormField v-if="!model.files.length" v-slot="{ id }" field="pasted" label="或粘贴">
          <el-input :id="id" v-model="model.text" type="textarea" :rows="3" placeholder="从“违反条款”一行到“备注”一行" @paste="paste" />
        </FormField>
        <FormField field="heavierMost" label="调整的上限（%）" hint="文件未规定时不填；权重表的从重、从轻及各表的减轻幅度超过上限时，须集体讨论。">
          <span class="bounds">
            从重 <el-input-number v-model="model.heavierMost" :min="0" :max="100" :controls="false" aria-label="从重的上限" />
            从轻 <el-input-number v-model="model.lighterMost" :min="0" :max="100" :controls="false" aria-label="从轻的上限" />
            减轻 <el-input-number v-model="model.mitigatedMost" :min="0" :max="100" :controls="false" aria-label="减轻的上限" />
          </span>
        </FormField>
        <FormField v-slot="{ id }" field="rounding" label="取整" hint="请按文件总则选择；表内备注另有规定时以备注为准。取整不视为偏离。">
          <el-select :id="id" v-model="model.rounding" clearable placeholder="文件未规定，计算到元" :options="optionsOf([...roundings.keys()])" />
        </FormField>
        <FormField v-slot="{ id }" field="formula" label="等级表的公式" hint="如表中为1至5的等级且备注中无公式，请按文件总则填写；其他表无需填写。">
          <el-input :id="id" v-model="model.formula" maxlength="200" placeholder="如：下限+(上限-下限)×(平均(各项)-1)÷4" />
        </FormField>
      </FormPage>
    </section>
    <section v-if="lines" class="card in-column" aria-live="polite">
      <header class="in-row to-ends">
        <el-radio-group v-model="fateFilter" size="small">
          <el-radio-button value="">全部 {{ lines.length }}</el-radio-button>
          <el-radio-button v-for="({ word }, fate) in words.ImportSheetsSheetFate" :key="fate" :value="fate">
            {{ word }} {{ count(fate) }}
          </el-radio-button>
        </el-radio-group>
        <el-button v-if="!isImported" type="primary" :loading="busy" :disabled="!count('matched', 'unmatched')" @click="runImport">
          导入 {{ count('matched', 'unmatched') }} 张
        </el-button>
        <el-button v-else @click="$router.push('/discretion-tables?state=drafted')">查看待确认的</el-button>
      </header>
      <p v-if="isImported" class="hint">经另一名法制审核人员或局领导确认后方可用于案件。无法识别的内容请修改后重新导入，已导入的内容不会重复。</p>
      <ul>
        <li v-for="(line, at) in listedLines" :key="at">
          <p>
            <StateTag v-bind="words.ImportSheetsSheetFate[line.fate]" /> <b>{{ plainText(`${line.clause} ${line.name}`) }}</b>
            <RouterLink v-if="line.id" :to="`/discretion-tables/${line.id}`" target="_blank">打开</RouterLink>
            <el-button v-else-if="line.sheet" link type="primary" @click="openedLine = line">查看</el-button>
          </p>
          <p v-if="line.sheet && line.fate !== 'unmatched'">{{ plainText(line.sheet.causes) }}</p>
          <p v-else-if="line.cited">{{ plainText(line.cited) }}</p>
          <p v-for="one in line.said" :key="one" :class="line.fate === 'unread' ? 'fault' : 'hint'">{{ plainText(one) }}</p>
        </li>
      </ul>
    </section>
    <section v-else class="card in-column">
      <h2>支持的格式</h2>
      <dl class="term-list">
        <dt>每张表</dt><dd>“违反条款”“处罚依据”各一行，下面是以“违法行为”开头的表头。可各占一个工作表，也可连续排列，合并的单元格不必拆开。条款也可写在表的标题或表下的“注”中。</dd>
        <dt>一行一档的表</dt><dd>“序号”“违法行为”“法律依据”“裁量情节”“裁量标准”各一列，多项违法行为连续排列。数额可用汉字写；如单元格中另有对个人的罚款，将单独生成一张表。</dd>
        <dt>权重表</dt><dd>“裁量要素”“违法程度”“裁量权重”三列和一行“裁量起点”，权重写20%或者1/8；备注中写“罚款金额=裁量百分值总和×100万”。如有多个起点，每个起点生成一张表。</dd>
        <dt>幅度表</dt><dd>一列或几列情节，最后是“罚款”，如“2万元以上4万元以下”“3倍以上3.5倍以下”。一般情形取区间的平均值。</dd>
        <dt>等级表</dt>
        <dd>
          “裁量因素”“裁量因子”“裁量等级”三列，或1至5级各一列。公式用“下限”“上限”“第一项”“首要”“平均(其他)”“平均(各项)”“合计(各项)”来写，
          如“下限+(上限-下限)×((第一项÷5)^2+平均((其他÷5)^2))×50%”。
        </dd>
        <dt>不予处罚目录</dt><dd>“序号”“违法行为”“违反条款”“不予处罚的情节”各一列，条件以（1）（2）编号。</dd>
        <dt>对应案由</dt><dd>按引用的条款和罚款幅度对应到案由库的档次，导入后可更正。依据旧法制定的表不会用于法典的案件。</dd>
      </dl>
      <p v-if="session.may('dispatchTasks')">用其他公式计算的表，请<RouterLink to="/discretion-tables/import">按模板导入</RouterLink>。</p>
    </section>
    <el-drawer :model-value="!!openedLine" :title="openedLine && `${openedLine.clause} ${openedLine.name}`" size="min(900px, 96vw)"
      @close="openedLine = undefined">
      <TableSheet v-if="openedLine?.sheet" :sheet="openedLine.sheet" />
    </el-drawer>
  </div>
</template>

<style scoped>
.sheets { display: grid; grid-template-columns: minmax(0, 1fr) minmax(0, 1fr); gap: var(--gap-3); align-items: start; }
.bounds { display: flex; gap: var(--gap-2); align-items: center; white-space: nowrap; } .sheets .bounds :deep(.el-input-number) { width: 72px; }
ul { max-height: 72vh; margin: 0; padding: 0; overflow: auto; list-style: none; font-size: 13px; }
li { padding: var(--gap-2) 0; border-top: 1px solid var(--line); overflow-wrap: anywhere; } li b { margin-right: var(--gap-2); }
@media (max-width: 1100px) { .sheets { grid-template-columns: minmax(0, 1fr); } }
</style>
