<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import { useLoad } from '@/ui/useLoad'
import { useMenuChoices } from './menuChoices'
import { roleWords } from './roles'
import { useSession } from './session'
import { useSwitchPost } from './useSwitchPost'

/** Who may open a page that this post may not: another post of the same person, or colleagues. */
const props = defineProps<{ permission?: string, path: string }>()
const emit = defineEmits<{ went: [] }>()
const [session, choices, switchPost] = [useSession(), useMenuChoices(), useSwitchPost()]
const roles = computed(() => choices.rolesOf(props.permission))
const ownPosts = computed(() => session.posts.filter(post => roles.value.includes(post.role)))
const load = useLoad(() => get('/api/menu/colleagues'), session.may('readSettings'))
const namesOf = (wantedRoles: readonly string[]) => (load.data.value ?? []).filter(one => wantedRoles.includes(one.role)).slice(0, 6)
  .map(one => `${one.name}（${one.post}）`).join('、')
</script>

<template>
  <div class="whom">
    <p v-for="post in ownPosts" :key="post.id">
      您的另一个岗位可使用。<el-button type="primary" @click="switchPost(post, path).then(() => emit('went'))">切换到{{ post.title }}并打开</el-button>
    </p>
    <p v-if="roles.length">可使用的岗位：{{ roles.map(role => roleWords[role]).join('、') }}。</p>
    <p v-if="namesOf(roles)">可联系：{{ namesOf(roles) }}。</p>
    <p v-if="!ownPosts.length">如因工作需要使用，请{{ namesOf(['securityAdministrator']) || '安全管理员' }}为您增加岗位。</p>
  </div>
</template>

<style scoped>
.whom { display: flex; flex-direction: column; gap: var(--gap-3); }
</style>
