<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import { useSession } from '@/frame/session'
import { useSwitchPost } from '@/frame/useSwitchPost'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'

/** Lists the person's other posts that have pending work not shown in this inbox, each with a button that switches to the post. */
const session = useSession()
const switchPost = useSwitchPost()
const load = useLoad(() => get('/api/session/waiting'))
useLive('inbox', () => void load.reload())
const postsWithWork = computed(() => session.posts.flatMap(post => {
  const todo = load.data.value?.find(one => one.postId === post.id)?.todo
  return todo && post.id !== session.post?.id ? [{ post, todo }] : []
}))
</script>

<template>
  <p v-for="{ post, todo } in postsWithWork" :key="post.id" class="other" role="status">
    <span>您的另一个岗位“{{ post.organisation === session.post?.organisation ? '' : `${post.organisation} ` }}{{ post.title }}”有 {{ todo }} 件待办。</span>
    <el-button @click="switchPost(post)">切换到{{ post.title }}</el-button>
  </p>
</template>

<style scoped>
.other { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-3); padding: var(--gap-2) var(--gap-4); background: #fdf6e3; }
</style>
