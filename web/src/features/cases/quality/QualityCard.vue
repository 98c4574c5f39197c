<script setup lang="ts">
import { computed, inject, ref } from 'vue'
import { useRouter } from 'vue-router'
import { get } from '@/api/client'
import { words } from '@/api/words'
import StateTag from '@/ui/StateTag.vue'
import { useFollowingLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import { showPart } from '../ordinary/beside'
import type { CaseFileView } from '../ordinary/case'
import ElementTable from './ElementTable.vue'
import { linksOf } from './links'

/** On the page of a case, shows what the case file still lacks, the three systems (三项制度), and which evidence proves which element. */
const props = defineProps<{ file: CaseFileView }>()
const router = useRouter()
const load = useFollowingLoad(() => get(`/api/cases/${props.file.case.id}/quality`))

const quality = computed(() => load.data.value)
const findings = computed(() => quality.value?.completeness.checks.flatMap(check => check.findings) ?? [])
const isExpanded = ref(false)
const revealPart = inject(showPart)

function openPath(path: string) {
  const [page, part] = path.split('#')
  isExpanded.value ||= part === 'case-elements'
  if (page === `/cases/${props.file.case.id}`) revealPart?.(part)
  else void router.push(path)
}
</script>

<template>
  <section v-if="quality" id="case-quality" class="card quality" aria-label="案卷质量">
    <div>
      <h2 class="gap-below">
        案卷完备度 <b class="caution" :class="{ whole: !findings.length }">{{ quality.completeness.percent }}%</b>
        <small>{{ findings.length ? `${findings.length} 处待补` : '未发现缺漏' }}</small>
      </h2>
      <ol class="meter">
        <li v-for="check in quality.completeness.checks" :key="check.name" :class="{ lacks: check.findings.length }">
          {{ check.name }}<span class="only-read">{{ check.findings.length ? '：未达到' : '：已达到' }}</span>
        </li>
      </ol>
      <ul class="lines">
        <li v-for="(defect, at) in quality.defects" :key="`defect ${at}`">
          <StateTag :word="`疑似重大问题 第${defect.ordinal}项`" tone="bad" />
          <a :href="defect.path" @click.prevent="openPath(defect.path)">{{ plainText(defect.sentence) }}</a>
        </li>
        <li v-for="(finding, at) in findings" :key="at">
          <StateTag word="待补" tone="near" /><a :href="finding.path" @click.prevent="openPath(finding.path)">{{ plainText(finding.sentence) }}</a>
        </li>
        <li v-for="review in quality.reviews" :key="review.id">
          <StateTag v-bind="words.FileReviewState[review.state]" />
          <RouterLink :to="`/file-reviews/${review.id}`">{{ review.roundNumber }}{{ review.scoring ? `：${review.scoring.score} 分` : '' }}</RouterLink>
        </li>
      </ul>
    </div>
    <div>
      <h2 class="gap-below">三项制度</h2>
      <dl class="term-list">
        <template v-for="system in quality.systems" :key="system.name">
          <dt>{{ system.name }} <StateTag v-bind="words.SystemStanding[system.standing]" /></dt>
          <dd>
            <a v-for="(ground, at) in system.grounds" :key="at" :href="ground.path" :class="ground.standing" @click.prevent="openPath(ground.path)">
              {{ plainText(ground.sentence) }}
            </a>
          </dd>
        </template>
      </dl>
    </div>
    <div id="case-elements" class="elements">
      <button type="button" class="as-link" :aria-expanded="isExpanded" @click="isExpanded = !isExpanded">{{ isExpanded ? '收起' : '展开' }}要件与证据对照表</button>
      <ElementTable v-if="isExpanded" :model-value="linksOf(file.elements)" :file="file" />
    </div>
  </section>
  <p v-else-if="load.problem.value" id="case-quality" class="card hint">案卷完备度读取失败：{{ load.problem.value.title }}</p>
</template>

<style scoped>
.quality { display: grid; grid-template-columns: minmax(0, 3fr) minmax(0, 2fr); gap: var(--gap-2) var(--gap-6); font-size: 13px; }
h2 b.whole { color: var(--in-time-text); }
h2 small { margin-left: var(--gap-2); color: var(--ink-2); font-size: 13px; font-weight: 400; }
.meter { display: flex; flex-wrap: wrap; gap: 3px; list-style: none; margin: 0 0 var(--gap-2); padding: 0; }
.meter li { position: relative; flex: 1 1 auto; padding-top: 2px; border-top: 6px solid var(--in-time); color: var(--ink-2); font-size: 12px; }
.meter .lacks { border-top-color: var(--near); color: var(--near-text); font-weight: 600; }
.lines { display: flex; flex-wrap: wrap; gap: 0 var(--gap-4); list-style: none; margin: 0; padding: 0; }
.lines li { display: flex; align-items: baseline; gap: var(--gap-2); padding: 2px 0; overflow-wrap: anywhere; }
dt { display: flex; align-items: flex-start; justify-content: space-between; gap: var(--gap-2); font-weight: 600; white-space: nowrap; }
dd a { display: block; color: var(--ink); overflow-wrap: anywhere; } dd a.lacking { color: var(--near-text); }
.elements { grid-column: 1 / -1; min-width: 0; padding-top: var(--gap-2); border-top: 1px solid var(--line); }
@media (max-width: 900px) { .quality { grid-template-columns: minmax(0, 1fr); } }
</style>
