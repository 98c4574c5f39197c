<script setup lang="ts">
import { onBeforeUnmount, reactive } from 'vue'
import { original } from '../notebook/files'
import type { Notebook } from '../notebook/notebook'
import { clockText } from '../notebook/sentences'
import type { Sheet } from '../notebook/sheet'
import ShownSketch from '../sketch/ShownSketch.vue'
import Code from '../ui/Code.vue'
import Icon from '../ui/Icon.vue'
import Screen from '../ui/Screen.vue'
import Glimpse from './Glimpse.vue'
import { useSealed } from './useSealed'

/** The signed text on A4, with a line for the party on each page and the sheets of photos behind it. It needs no network. */
const { book } = defineProps<{ book: Notebook }>()
const { row, check, sheetDigest } = useSealed(book)
const sheet = book.visit.sheet ? JSON.parse(book.visit.sheet) as Sheet : undefined
const photos = (sheet?.exhibits ?? []).map(entry => ({ ...book.visit.exhibits.find(one => one.fileId === entry.fileId)!, ...entry }))
  .filter(one => one.medium === 'photo' || one.medium === 'film')
const roles = { officer: '检查人', party: '被检查人', witness: '见证人', interviewee: '被询问人' }
const partyRefused = book.visit.signatures.some(one => one.role === 'party' && one.reason)
const photographer = book.setting.job.crew.find(one => one !== book.colleague)!.name
const signatureUrls = reactive<Record<string, string>>({})
for (const { fileId } of book.visit.signatures)
  if (fileId) void original(book, { fileId, parts: 1 }, 'image/png').then(picture => { signatureUrls[fileId] = URL.createObjectURL(picture) })
onBeforeUnmount(() => Object.values(signatureUrls).forEach(address => URL.revokeObjectURL(address)))
const print = () => window.print()
</script>

<template>
  <Screen title="打印笔录" :back="`/visits/${book.id}/done`" white>
    <p v-if="row?.standing?.recordOnForm" class="pad unprinted">
      笔录已上传，联网时可按本局的表式打印：
      <a :href="`/api/inspections/${row.standing.recordOnForm}/pdf`" download class="plain">PDF</a>
      <a :href="`/api/inspections/${row.standing.recordOnForm}/docx`" download class="plain">Word</a>
    </p>
    <table v-if="sheet" class="paper">
      <tfoot><tr><td>{{ partyRefused ? '' : '被检查人（签名）：__________________ 日期：______________' }} 校验值 {{ sheetDigest.slice(0, 16) }}</td></tr></tfoot>
      <tbody>
        <tr>
          <td>
            <h2>{{ book.setting.job.agency }}<br>{{ book.setting.recordTitle }}</h2>
            <p class="number">{{ row?.standing?.record ?? '编号由服务器在收到后生成' }}</p>
            <table class="form">
              <tr v-for="(cells, at) in sheet.head" :key="at">
                <template v-for="cell in cells" :key="cell.label">
                  <th>{{ cell.label }}</th><td class="written" :colspan="cells.length === 1 ? 3 : 1">{{ cell.value }}</td>
                </template>
              </tr>
            </table>
            <template v-for="(part, index) in sheet.parts" :key="part.title">
              <h3>{{ part.title }}</h3>
              <p v-for="(text, at) in part.paragraphs.slice(0, index + 1 < sheet.parts.length ? undefined : -1)" :key="at" class="written text">{{ text }}</p>
            </template>
            <!-- The last paragraph goes with the signatures: no page holds them alone. -->
            <div class="together">
              <p class="written text">{{ sheet.parts.slice(-1)[0]!.paragraphs.slice(-1)[0] }}</p>
              <p>（以下空白）</p>
              <p v-for="one in book.visit.signatures" :key="one.role + one.personId + one.name">
                {{ roles[one.role] }}（{{ one.reason ? '拒绝签名' : '签名' }}）：{{ one.name }}
                <img v-if="one.fileId && signatureUrls[one.fileId]" :src="signatureUrls[one.fileId]" alt="签名" class="drawn">
                {{ one.reason ? `${one.reason} 见证：${one.witness}` : one.code ? '（已在本人手机上扫码签名）' : '' }} {{ clockText(one.at) }}
              </p>
              <div v-if="sheetDigest" :class="{ check }">
                <Code v-if="check" :text="check" label="核验码" />
                <p><template v-if="check">笔录上传后，扫码可核对。<br></template>所签文本的摘要（SHA-256）：{{ sheetDigest }}</p>
              </div>
            </div>
            <ShownSketch :book="book" />
            <h3 v-if="photos.length" class="sheets">现场照片</h3>
            <figure v-for="(one, at) in photos" :key="one.fileId" class="together">
              <Glimpse :book="book" :exhibit="one" class="photo" at-once />
              <figcaption>
                {{ at + 1 }}．{{ one.medium === 'film' ? '（录像，见原件）' : '' }}{{ one.subject }}：{{ one.proves }}<br>
                {{ clockText(one.at) }} {{ one.place }} 拍摄人{{ photographer }}
              </figcaption>
            </figure>
          </td>
        </tr>
      </tbody>
    </table>
    <template #actions><button type="button" class="button filled" @click="print"><Icon name="print" />打印或存为 PDF</button></template>
  </Screen>
</template>

<style scoped>
.paper { width: 100%; padding: 16px; table-layout: fixed; font-family: FangSong, "Noto Serif CJK SC", serif; font-size: 16px; line-height: 1.7; }
h2, .number { text-align: center; }
h3 { margin-top: 8px; font-size: 16px; break-after: avoid; }
.text { text-indent: 2em; }
.form { width: 100%; margin: 8px 0; border-collapse: collapse; }
.form th, .form td { padding: 3px 6px; border: 1px solid var(--ink); }
.form th { width: 6em; font-weight: 400; }
.drawn { height: 44px; background: #fff; vertical-align: middle; }
.together { break-inside: avoid; }
figure, .check { margin-top: 12px; }
.check { display: grid; grid-template-columns: 110px minmax(0, 1fr); gap: 10px; align-items: center; }
.sheets { break-before: page; }
.photo { width: 100%; height: 85mm; background: none; }
.photo :deep(img) { object-fit: contain; }
tfoot td { padding-top: 16px; }
@media print { .paper { padding: 0; font-size: 12pt; } tfoot td { font-size: 10.5pt; } }
@page { size: A4; margin: 20mm 18mm; @bottom-center { content: "第 " counter(page) " 页，共 " counter(pages) " 页"; } }
</style>
