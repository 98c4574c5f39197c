<script setup lang="ts">
import { watch } from 'vue'
import { get } from '@/api/client'
import { useLoad } from './useLoad'
import { plainText, shortText } from './format'

/** Shows what reviewers and approvers ticked on a case or a related entity; renders nothing until someone has. */
const props = defineProps<{ id: string, version: number }>()
const load = useLoad(() => get(`/api/approvals/${props.id}`))
watch(() => props.version, () => void load.reload())
</script>

<template>
  <section v-if="load.data.value?.length || load.problem.value" class="in-column-close" aria-label="审核记录">
    <h3>审核记录</h3>
    <p v-if="load.problem.value" class="hint">未识别：{{ load.problem.value.title }}</p>
    <table v-for="(taken, at) in load.data.value" :key="at" class="ruled">
      <caption><b>{{ taken.word }}</b>　{{ plainText(taken.byName) }}　{{ shortText(taken.at) }}</caption>
      <tbody>
        <tr v-for="item in taken.items" :key="item.name">
          <th scope="row">{{ item.name }}</th>
          <td>{{ item.text }} <span class="hint">{{ item.article }}</span></td>
          <td :class="{ fault: !item.passed }">{{ item.passed ? '符合要求' : '不符合要求' }}{{ item.note && `：${plainText(item.note)}` }}</td>
        </tr>
      </tbody>
    </table>
  </section>
</template>

<style scoped>
table { table-layout: fixed; }
caption, th { text-align: left; } caption { padding-bottom: 4px; }
th, td { overflow-wrap: anywhere; }
th { width: 18%; color: var(--ink-2); font-weight: 600; } td:last-child { width: 26%; }
</style>
