<script setup lang="ts">
import { computed, ref } from 'vue'
import { readableFiles, readingLimits } from '@/recognition/limits'
import ActionDialog from '../ActionDialog.vue'
import StateTag from '../StateTag.vue'
import { perform, showSuccess } from '../feedback'
import { dayText, plainText } from '../format'
import StackPageCard from './StackPageCard.vue'
import { useScanStack, type StackPage } from './useScanStack'
import { takesScan, type PaperCopies } from './useSignedCopies'

/** Reads papers that were scanned together, shows which pages go to which paper, and uploads them once the person confirms. */
const props = defineProps<{ papers: readonly PaperCopies[] }>()
const open = defineModel<boolean>('open', { required: true })
const { pages, papers: known, groups, answers, progress, isOfOtherMatter, read, save } = useScanStack(() => props.papers)
const input = ref<HTMLInputElement>()
const unplaced = computed(() => pages.value.filter(page => !page.paperId))
const choices = computed(() => known.value.filter(paper => takesScan(paper) && !answers[paper.paperId].isSaved))
const summary = computed(() => `${groups.value.length} 份文书，${pages.value.length - unplaced.value.length} 页；${unplaced.value.length} 页不上传。`)

async function choose(field: HTMLInputElement) {
  const files = [...field.files ?? []].sort((one, other) => one.name.localeCompare(other.name, 'zh', { numeric: true }))
  field.value = ''
  if (files.length) await perform(() => read(files))
}

function assign(page: StackPage, paperId?: string) {
  Object.assign(page, { paperId, by: undefined })
}

async function confirm() {
  await save()
  showSuccess(`已上传 ${groups.value.length} 份签章件`)
}
</script>

<template>
  <ActionDialog v-model:open="open" :model-value="answers" title="批量上传签章件" verb="确认上传" :next="pages.length ? summary : ''" :save="confirm" wide>
    <div v-if="!pages.length && !progress" class="start">
      <p>将签名、盖章的文书、送达回证和询问笔录一起扫描成一个 PDF，或逐页拍照，最多 {{ readingLimits.pages }} 页。系统按每页的核验码或页眉归入对应文书，经您确认后上传。</p>
      <input ref="input" type="file" class="only-read" :accept="readableFiles" multiple tabindex="-1" aria-hidden="true"
        @change="choose($event.target as HTMLInputElement)">
      <el-button @click="input?.click()">选择扫描件</el-button>
    </div>
    <section v-if="unplaced.length" class="in-column-close" aria-label="不上传的页面">
      <h3>不上传的页面 <small class="hint">如需上传，请选择所属文书</small></h3>
      <div class="pages"><StackPageCard v-for="page in unplaced" :key="page.place" :page="page" :choices="choices" @assign="assign(page, $event)" /></div>
    </section>
    <section v-for="{ paper, pages: own, answer, isGuessed, doubt, present } in groups" :key="paper.paperId" class="in-column-close" :aria-label="paper.title">
      <h3>
        {{ paper.title }} {{ paper.number }} <small class="hint">{{ plainText(paper.party ?? '') }} {{ dayText(paper.printedOn) }}，{{ own.length }} 页</small>
        <StateTag v-if="isOfOtherMatter(paper)" word="其他事项的文书" tone="near" /><StateTag v-if="answer.isSaved" word="已上传" tone="good" />
      </h3>
      <div class="pages">
        <StackPageCard v-for="page in own" :key="page.place" :page="page" :choices="answer.isSaved ? [paper] : choices"
          :disabled="answer.isSaved || Boolean(progress)" @assign="assign(page, $event)" />
      </div>
      <template v-if="!answer.isSaved">
        <p v-if="doubt" class="fault">{{ doubt }}</p>
        <el-checkbox v-if="isGuessed || doubt" v-model="answer.isCompared">已核对，以上 {{ own.length }} 页是该文书的签章件</el-checkbox>
        <el-input v-if="present" v-model="answer.reason" maxlength="500" placeholder="该文书已有签章件，请填写更换的理由" :aria-label="`更换${paper.title}签章件的理由`" />
        <el-input v-for="field in paper.step?.fields" :key="field.name" v-model="answer.texts[field.name]" maxlength="500"
          :placeholder="field.isRequired ? '必填' : '没有的不填'" :aria-label="field.label">
          <template #prepend>{{ field.label }}</template>
        </el-input>
        <p v-if="answer.fault" class="fault" role="alert">{{ answer.fault }}</p>
      </template>
    </section>
    <p v-if="progress" role="status"><progress :value="progress.share" max="1" aria-label="进度" /> {{ progress.text }}</p>
  </ActionDialog>
</template>

<style scoped>
.start { display: grid; gap: var(--gap-3); justify-items: start; }
progress { accent-color: var(--accent); }
h3 { display: flex; flex-wrap: wrap; gap: var(--gap-2); align-items: baseline; } small { font-weight: 400; }
.pages { display: grid; grid-template-columns: repeat(auto-fill, minmax(200px, 1fr)); gap: var(--gap-3); }
</style>
