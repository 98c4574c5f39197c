<script setup lang="ts">
import { computed } from 'vue'
import { words } from '@/api/words'
import { dayName, plainText } from '@/ui/format'
import GradeChip from './GradeChip.vue'
import { riverText, type Section } from './quality'

/** Each river with its sections, from upstream down. */
const props = defineProps<{ sections: readonly Section[], /** Name of the last month. */ month: string }>()
defineSlots<{ name?: (props: { section: Section }) => unknown }>()
const rivers = computed(() => [...new Set(props.sections.map(one => one.river))]
  .map(name => ({ name, sections: props.sections.filter(one => one.river === name) }))
  .map(river => ({ ...river, whole: river.sections[0]?.riverMonth })))
</script>

<template>
  <div class="rivers">
    <section v-for="river in rivers" :key="river.name">
      <h3>{{ plainText(river.name) }} <small v-if="river.sections.length > 1 && river.name !== '其他水体'">从上游到下游</small></h3>
      <p v-if="river.whole" class="hint">{{ month.slice(5) }}整体水质 <GradeChip :grade="river.whole.grade" /> {{ riverText(river.whole) }}</p>
      <ol>
        <li v-for="(one, at) in river.sections" :key="at">
          <p class="water"><GradeChip :grade="one.latest?.water.grade" none="暂无数据" /></p>
          <p><slot name="name" :section="one">{{ plainText(one.name) }}</slot></p>
          <small>{{ one.county }} · {{ words.SiteLevel[one.level].word }}{{ one.latest ? ` · ${dayName(one.latest.day)}` : '' }}</small>
          <small v-if="one.latest">按当日测得的 {{ one.latest.water.parts.filter(part => !part.apart).length }} 项指标</small>
          <small v-if="one.latest?.water.polluting" class="polluting">{{ one.latest.water.polluting }}</small>
          <small>{{ month.slice(5) }}水质 {{ one.month ? `${one.month.grade.name}，${one.month.quality}` : '无数据' }}</small>
        </li>
      </ol>
    </section>
  </div>
</template>

<style scoped>
.rivers { display: flex; flex-wrap: wrap; gap: var(--gap-4) var(--gap-6); }
h3 small { display: inline; font-weight: 400; }
ol { display: flex; flex-wrap: wrap; row-gap: var(--gap-3); margin: var(--gap-2) 0 0; padding: 0; list-style: none; }
li { width: 170px; }
.water { display: flex; align-items: center; margin-bottom: 4px; font-size: 16px; }
.water::after { content: ''; flex: 1; height: 4px; background: #7fa9d6; }
small { display: block; padding-right: var(--gap-2); color: var(--ink-2); font-size: 12px; }
.polluting { color: var(--overdue-text); }
@media (max-width: 600px) {
  section, li { width: 100%; } ol { row-gap: 0; }
  li { position: relative; min-height: 72px; padding: 0 0 var(--gap-2) 84px; }
  .water { position: absolute; top: 0; bottom: 0; left: 0; flex-direction: column; width: 72px; margin: 0; } .water::after { width: 4px; }
}
</style>
