<script setup lang="ts">
import { get } from '@/api/client'
import RequestButton from '@/ui/RequestButton.vue'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText, today } from '@/ui/format'

/** 云端帮扶: the advice that officers gave a plant remotely, by day. */
const props = defineProps<{ enterpriseId: string }>()
const load = useLoad(() => get(`/api/incineration/plants/${props.enterpriseId}/guidance`))
</script>

<template>
  <section class="guidance">
    <LoadState :load="load">
      <template #default="{ data }">
        <h2 class="gap-below">
          云端帮扶
          <span class="hint">{{ data.lines.length }} 次，核查数据 {{ data.dataCount }} 条</span>
          <RequestButton v-if="data.mayAdd" :path="`/api/incineration/plants/${enterpriseId}/guidance`" word="登记帮扶" size="small"
            :initial="() => ({ day: today(), dataCount: 0 })" @done="load.reload()" />
        </h2>
        <p v-if="!data.lines.length" class="hint">暂无帮扶记录。远程查看数据、指出问题、给出意见后，在此登记。</p>
        <ul class="in-column unmarked">
          <li v-for="line in data.lines" :key="line.id">
            <b>{{ dayText(line.day) }} {{ plainText(line.topic) }}</b>
            {{ ' ' }}<span class="hint">{{ plainText(line.personName) }} · {{ line.post }}，核查 {{ line.dataCount }} 条</span>
            <p>问题：{{ plainText(line.found) }}</p><p>意见：{{ plainText(line.advice) }}</p>
          </li>
        </ul>
      </template>
    </LoadState>
  </section>
</template>

<style scoped>
.guidance { margin-top: var(--gap-4); padding: var(--gap-3); background: var(--surface); border: 1px solid var(--line); border-radius: var(--radius); }
li p { margin: 2px 0 0; }
</style>
