<script setup lang="ts">
import { get } from '@/api/client'
import { useSession } from '@/frame/session'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'

/** Imported decisions whose stored fine differs from the fine in the imported row. They stay unchanged until somebody corrects them. */
defineEmits<{ correct: [id: string] }>()
const session = useSession()
const doubtfulFines = useLoad(() => get('/api/old-decisions/doubtful'))
defineExpose({ reload: () => doubtfulFines.reload() })
</script>

<template>
  <section v-if="doubtfulFines.data.value?.length" class="notice" aria-label="罚款金额可能有误的处罚决定">
    <p><b>{{ doubtfulFines.data.value.length }} 件以前导入的处罚决定，罚款金额可能有误，系统未作改动。</b>请对照决定书逐件更正；保存时按处罚内容重新核对金额。</p>
    <ul>
      <li v-for="one in doubtfulFines.data.value" :key="one.id">
        <span class="said">
          <RouterLink :to="`/cases/${one.id}`">{{ plainText(one.number) }}</RouterLink>
          {{ plainText(one.party) }}，现在记为{{ one.fine === null ? '没有罚款' : `罚款 ${one.fine} 元` }}
          <span class="why">{{ plainText(one.why) }}</span>
        </span>
        <el-button v-if="session.may('publish')" size="small" @click="$emit('correct', one.id)">更正</el-button>
      </li>
    </ul>
  </section>
</template>

<style scoped src="./notice.css"></style>
