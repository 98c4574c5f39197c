<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import { words } from '@/api/words'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import { paperDate, today } from '@/ui/format'
import ArticleDuties from './ArticleDuties.vue'
import { classMeanings, countDuties, type DutyClass, filterArticles } from './duties'

const { query } = defineProps<{ query: string }>()
const load = useLoad(() => get('/api/case-conditions/by-article'))
const chosenName = ref('行政处罚法')
const chosenClass = ref<DutyClass | ''>('')
const matching = computed(() => (load.data.value ?? []).filter(each => filterArticles(each, query).length > 0))
const statute = computed(() => matching.value.find(each => each.name === chosenName.value) ?? matching.value[0])
const listArticles = (dutyClass?: DutyClass) => (statute.value ? filterArticles(statute.value, query, dutyClass) : [])
const classes = computed(() =>
  (Object.keys(classMeanings) as DutyClass[]).filter(each => each === chosenClass.value || listArticles(each).length > 0))
const selection = computed(() => [query.trim(), chosenClass.value && words.StatutoryDutyClass[chosenClass.value].word].filter(Boolean).join('，'))
</script>

<template>
  <LoadState :load="load">
    <section v-if="statute" class="card duties">
      <el-tabs class="no-print" :model-value="statute.name" @update:model-value="chosenName = String($event)">
        <el-tab-pane v-for="each in matching" :key="each.name" :name="each.name" :label="each.name" />
      </el-tabs>
      <h2>《{{ statute.title }}》逐条核对表</h2>
      <p class="hint">
        {{ paperDate(statute.inForceFrom) }}起施行的文本。事项的划分和归类由模型编写，未经律师审核。<template v-if="selection">只列出：{{ selection }}。</template>
      </p>
      <el-radio-group v-model="chosenClass" class="no-print" aria-label="处理方式">
        <el-radio-button value="">全部 {{ countDuties(listArticles()) }}</el-radio-button>
        <el-radio-button v-for="each in classes" :key="each" :value="each">
          {{ words.StatutoryDutyClass[each].word }} {{ countDuties(listArticles(each)) }}
        </el-radio-button>
      </el-radio-group>
      <p class="hint in-row-wide gap-above">
        <span v-for="each in classes" :key="each"><StateTag v-bind="words.StatutoryDutyClass[each]" /> {{ classMeanings[each] }}</span>
      </p>
      <ArticleDuties v-for="article in listArticles(chosenClass || undefined)" :key="article.label" :article />
      <p class="signature keep"><span>核对人（签名）：</span><span>执业证号：</span><span>日期：</span></p>
      <p class="printed hint">本表于{{ paperDate(today()) }}打印，共 {{ countDuties(listArticles(chosenClass || undefined)) }} 项要求。</p>
    </section>
    <p v-else class="card hint" role="status">未找到。请更换关键词，或只输入条号。</p>
  </LoadState>
</template>

<style scoped>
.el-radio-group { margin-top: var(--gap-3); }
.signature, .printed { display: none; }
@media print {
  .duties { padding: 0; border: 0; font-size: 10pt; }
  .signature { display: grid; grid-template-columns: repeat(3, 1fr); margin-top: 48px; break-before: avoid; break-after: avoid; }
  .printed { display: block; margin-top: var(--gap-4); }
}
</style>
