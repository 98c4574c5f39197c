<script setup lang="ts">
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useSession } from '@/frame/session'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { paperDate, plainText } from '@/ui/format'
import ArticleList from './ArticleList.vue'
import ArticleWords from './ArticleWords.vue'
import CauseDifferences from './CauseDifferences.vue'
import LawImpact from './LawImpact.vue'

/** The preview that the second person reads before confirming a statute text. */
const { text } = defineProps<{ text: Schemas['ShowStatuteTextsRow'] }>()
const session = useSession()
const load = useLoad(() => get(`/api/statute-texts/${text.id}/articles`))

/** Finds the fragments of one wording that the other wording does not contain. */
function findDifferences(lines: readonly string[], other: readonly string[]) {
  const [otherText, length] = [other.join(''), 3]
  const pieces = lines.flatMap(line => Array.from({ length: line.length - length + 1 }, (_, at) => line.slice(at, at + length)))
  return other.length ? [...new Set(pieces.filter(piece => !otherText.includes(piece)))] : []
}
</script>

<template>
  <p v-if="text.document" class="hint gap-above">{{ plainText(text.document) }}</p>
  <p v-if="text.fileId" class="gap-above">原文件：<a :href="`/api/files/${text.fileId}`" download>{{ plainText(text.fileName ?? '') }}</a></p>
  <LoadState :load="load">
    <template #default="{ data }">
      <p v-if="data.correctionId" class="box near">
        <RouterLink :to="`/statute-texts/${data.correctionId}`"><b>打开更正稿 ›</b></RouterLink> 在更正稿中修改，另一人核对后替换该文本。
      </p>
      <div v-if="data.faults.length" class="box bad" role="alert">
        <b>补全后才能启用</b><p v-for="one in data.faults" :key="one">{{ plainText(one) }}</p>
      </div>
      <div v-if="data.remarks.length" class="box near"><b>核对时请注意</b><p v-for="one in data.remarks" :key="one">{{ plainText(one) }}</p></div>
      <LawImpact v-if="session.may('readCases')" :of="{ text: text.id }" />
      <template v-if="data.differences.length">
        <h3 class="subheading">案由库有 {{ data.differences.length }} 处与该文本不一致</h3>
        <CauseDifferences :differences="data.differences" />
      </template>
      <template v-if="data.against">
        <h3 class="subheading">与现行版本（{{ paperDate(data.against) }}起施行）相比：新增 {{ data.added }} 条，{{ data.changes.length }} 条有改动或已删除</h3>
        <details v-for="one in data.changes" :key="one.label" :open="data.changes.length <= 5">
          <summary>{{ one.label }}{{ one.now.length ? '' : '（该文本中无此条）' }}</summary>
          <div class="both">
            <div><span class="hint">现用</span><ArticleWords :paragraphs="one.was" :words="findDifferences(one.was, one.now)" /></div>
            <div v-if="one.now.length"><span class="hint">该文本</span><ArticleWords :paragraphs="one.now" :words="findDifferences(one.now, one.was)" /></div>
          </div>
        </details>
      </template>
      <h3 class="subheading">条文</h3>
      <ArticleList :articles="data.articles" />
    </template>
  </LoadState>
</template>

<style scoped>
.box { margin-top: var(--gap-3); padding: var(--gap-2) var(--gap-3); border-left: 3px solid var(--near); background: var(--page); }
.box.bad { border-color: var(--overdue); }
summary { padding: 2px 0; }
.both { display: grid; grid-template-columns: repeat(auto-fit, minmax(280px, 1fr)); gap: var(--gap-3); }
</style>
