<script setup lang="ts">
import { get } from '@/api/client'
import RequestButton from '@/ui/RequestButton.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'

/** Decisions that an earlier release imported and that did not become cases. They are not counted anywhere until they are imported again. */
const leftovers = useLoad(() => get('/api/old-decisions/left'))
</script>

<template>
  <section v-if="leftovers.data.value?.length" class="notice" aria-label="没有归入案件的处罚决定">
    <p><b>{{ leftovers.data.value.length }} 件以前导入的处罚决定在升级时未归入案件，不计入违法次数和统计。</b>请按原因改正后重新导入，再删除此处的记录。</p>
    <ul>
      <li v-for="one in leftovers.data.value" :key="one.id">
        <span class="said">
          <b>{{ plainText(one.number) }}</b>
          {{ plainText([one.party, one.creditCode, one.decidedOn, one.fine && `罚款 ${one.fine} 元`].filter(Boolean).join('，')) }}
          <span class="hint">{{ plainText(one.facts) }}</span>
          <span class="why">{{ plainText(one.why) }}</span>
        </span>
        <RequestButton :path="`/api/old-decisions/${one.id}/remove`" word="删除" :title="`删除 ${one.number}`" size="small" permission="publish"
          @done="leftovers.reload()" />
      </li>
    </ul>
  </section>
</template>

<style scoped src="./notice.css"></style>
